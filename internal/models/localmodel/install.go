package localmodel

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// The base model on Hugging Face.
const (
	DefaultHub   = "https://huggingface.co"
	BaseModel    = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
	baseRevision = "e8f8c211226b894fcb81acc59f3b34ba3efd5f42"
)

const (
	noticeFile = "README.txt"
	// workFolder holds an unfinished download. Earlier releases added a random suffix to this name.
	workFolder = ".download"
)

const notice = "This folder holds ticketing's model " + Name + ". Start the server with --models.local FOLDER.\n\n" +
	"It is a fine-tuned and quantized version of " + BaseModel + ",\n" +
	"by the Sentence Transformers project, under the Apache License 2.0:\n" +
	"https://www.apache.org/licenses/LICENSE-2.0\n"

// Install downloads the base model, applies the adapter, and writes the result to a folder, which it creates if needed.
// It downloads nothing if the folder already has this binary's model, and resumes a download that was interrupted.
// Files get their names only when they are complete, so a running server keeps the ones that it has open.
func Install(ctx context.Context, dir string, from Download) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	folder, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer folder.Close()
	for first := true; !tryLock(folder); first = false {
		if first {
			from.notify("waiting for another download into " + dir)
		}
		if err := from.sleep(ctx, time.Second); err != nil {
			return err
		}
	}

	// Cleaning up is optional: a folder with a valid model can be read-only.
	names, _ := folder.Readdirnames(0)
	for _, name := range names {
		if strings.HasPrefix(name, workFolder+"-") {
			_ = os.RemoveAll(filepath.Join(dir, name))
		}
	}
	work := filepath.Join(dir, workFolder)
	if Verify(dir) != nil {
		if err := build(ctx, dir, work, from); err != nil {
			_ = os.Remove(work) // only if it has nothing to resume
			return err
		}
	}
	_ = os.RemoveAll(work)
	return nil
}

// build creates the model's files in work, and moves them to dir.
func build(ctx context.Context, dir, work string, from Download) error {
	if err := os.MkdirAll(work, 0o755); err != nil {
		return err
	}
	for _, file := range []pinnedFile{tokenizerFile, baseFile} {
		if err := from.fetch(ctx, work, file); err != nil {
			return err
		}
	}
	if err := Convert(filepath.Join(work, baseFile.name), filepath.Join(work, weightsFile)); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(work, noticeFile), []byte(notice), 0o644); err != nil {
		return err
	}
	for _, name := range []string{noticeFile, tokenizerFile.name, weightsFile} {
		if err := os.Rename(filepath.Join(work, name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return Verify(dir)
}

// Installed reports whether [Install] has written a path, even if it was interrupted. That is true of one of the
// model's files, and of a folder that has nothing else, at any depth. An empty folder counts if it is named "model".
func Installed(path string) bool {
	switch name := filepath.Base(path); {
	case name == workFolder || strings.HasPrefix(name, workFolder+"-"):
		return true
	case name == noticeFile || name == tokenizerFile.name || name == weightsFile:
		return fileSize(filepath.Join(filepath.Dir(path), weightsFile)) > 0
	}
	entries, err := os.ReadDir(path)
	entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool { return e.Name() == "lost+found" })
	if err != nil || len(entries) == 0 {
		return err == nil && filepath.Base(path) == "model"
	}
	return !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return !Installed(filepath.Join(path, e.Name())) })
}
