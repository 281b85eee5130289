;;; Checks a module in Emacs with Eglot, configured as docs/other-editors.md says: emacs --batch -l emacs.el other-editors.md main.tf  -*- lexical-binding: t -*-

(package-initialize)
(require 'eglot)
(setq eglot-sync-connect 20 eglot-confirm-server-initiated-edits nil)

;; Debian has no terraform-mode.
(define-derived-mode terraform-mode prog-mode "Terraform")
(put 'terraform-mode 'eglot-language-id "terraform")

(defun passes (name condition)
  (with-timeout (20 (message "FAILED - %s\n%s" name (flymake-diagnostics)) (kill-emacs 1))
    (while (not (funcall condition))
      (accept-process-output nil 0.02)))
  (message "ok - %s" name))

(defun found (text)
  "Return whether there's a finding about TEXT."
  (eglot--signal-textDocument/didChange) ; what Eglot does when Emacs is idle, which it never is here
  (flymake-start)
  (seq-some (lambda (each) (string-search text (flymake-diagnostic-text each))) (flymake-diagnostics)))

(defun shown (text)
  (save-excursion (goto-char (point-min)) (search-forward text nil t)))

(with-temp-buffer
  (insert-file-contents (pop command-line-args-left))
  (search-forward "```elisp\n")
  (eval-region (point) (progn (search-forward "```") (match-beginning 0))))

(find-file (pop command-line-args-left))
(terraform-mode)
(run-hooks 'post-command-hook) ; where eglot-ensure connects
(passes "findings" (lambda () (and (found "so it's a map") (found "Legacy splat"))))

(goto-char (shown "terraform_data.web[*"))
(cl-letf ((last-nonmenu-event ?\r) ; asks in the minibuffer instead of a menu
          ((symbol-function 'completing-read) (lambda (_prompt choices &rest _) (caar choices))))
  (eglot-code-actions (point) (point) "quickfix" t))
(passes "quick fix" (lambda () (and (shown "values(terraform_data.web)[*].id") (not (found "so it's a map")))))

(eglot-code-actions (point-min) (point-max) "source.fixAll.splat-ls" t)
(passes "fix all" (lambda () (and (shown "var.disks[*].size") (not (found "Legacy splat")))))

(goto-char (shown "value = var."))
(passes "completion of a plain reference"
        (lambda () (member "disks" (all-completions "" (nth 2 (eglot-completion-at-point))))))
(set-buffer-modified-p nil)
(kill-emacs 0)
