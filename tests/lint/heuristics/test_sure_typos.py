"""The test for a typo that `moved-typo` and `ignored-attribute` share."""

import pytest

from splat_ls.lint.heuristics.typos import surely_meant


@pytest.mark.parametrize(
    ("written", "known"),
    [
        ("mian", "main"),
        ("wst", "west"),
        ("West", "west"),
        ("gucket", "bucket"),
        ("audot", "audit"),
        ("eu_a", "eu-a"),
        ("ecs_clustor", "ecs_cluster"),
    ],
)
def test_a_typo(written, known):
    assert surely_meant(written, [known, "other"]) == known


@pytest.mark.parametrize(
    ("written", "known"),
    [
        ("ecs", "eks"),
        ("test", "west"),
        ("sqs_queue", "sns_queue"),
        ("ecsCluster", "eksCluster"),
        ("subnetB", "subnetA"),
        ("prod/ecs", "prod/eks"),
        ("us-east-1a", "us-east-1b"),
        ("server1", "server2"),
        ("subnets", "subnet"),
        ("subnets-eu", "subnet-eu"),
    ],
)
def test_another_name(written, known):
    assert surely_meant(written, [known]) is None


def test_several_candidates_are_not_sure():
    assert surely_meant("stat", ["start", "state"]) is None
