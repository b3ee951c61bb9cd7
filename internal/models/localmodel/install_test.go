package localmodel

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"
)

// writeFiles creates files, or folders for the names that end in a slash, and returns their parent.
func writeFiles(t *testing.T, names ...string) string {
	dir := t.TempDir()
	for _, name := range names {
		folder, file := filepath.Split(dir + "/" + name)
		err := os.MkdirAll(folder, 0o755)
		if err == nil && file != "" {
			err = os.WriteFile(folder+file, []byte("{}"), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestInstallRefusesOtherFilesAndLeavesNothing(t *testing.T) {
	for want, respond := range map[string]http.HandlerFunc{
		"status 404":         http.NotFound,
		"2 bytes instead of": func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "{}") },
		"digest differs": func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write(make([]byte, tokenizerFile.size))
		},
	} {
		dir := writeFiles(t, ".download-123/model.safetensors")
		err := Install(t.Context(), dir, startHub(t, respond).Download)
		if left, _ := os.ReadDir(dir); err == nil || !strings.Contains(err.Error(), want) || len(left) > 0 {
			t.Errorf("got %v and the files %v, want %q and none", err, left, want)
		}
	}
}

func TestInstallResumesAnEarlierRun(t *testing.T) {
	dir := t.TempDir()
	h := startHub(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(content[:700])
		w.(http.Flusher).Flush()
	}, http.NotFound, http.NotFound)
	for range 2 {
		if err := Install(t.Context(), dir, h.Download); err == nil {
			t.Fatal("the installation succeeded")
		}
	}
	h.want("[ bytes=700- bytes=700-]", "[1s]")
}

func TestInstallWaitsForAnotherDownload(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("folders cannot be locked")
	}
	dir, h := t.TempDir(), startHub(t, http.NotFound)
	other, err := os.Open(dir)
	if err != nil || !tryLock(other) {
		t.Fatal("cannot lock the folder: ", err)
	}
	h.after = func(time.Duration) <-chan time.Time {
		h.want("[]", "[]")
		other.Close()
		return time.After(0)
	}
	if err := Install(t.Context(), dir, h.Download); err == nil || other.Close() == nil {
		t.Errorf("got %v without waiting", err)
	}
}

func TestInstalled(t *testing.T) {
	for files, want := range map[string]bool{
		"model/": true, "model/lost+found/": true, "m/.download/tokenizer.json": true, "weights.bin": true,
		"m/weights.bin m/tokenizer.json m/README.txt": true, "models/a/weights.bin": true,
		"photos/": false, "README.txt": false, "model": false, "model/weights.bin model/notes.txt": false,
	} {
		first, _, _ := strings.Cut(files, "/")
		if got := Installed(filepath.Join(writeFiles(t, strings.Fields(files)...), first)); got != want {
			t.Errorf("%s: got %v", files, got)
		}
	}
}

func TestOpenNamesTheFaultAndTheRemedy(t *testing.T) {
	for dir, want := range map[string]string{
		filepath.Join(t.TempDir(), "absent"): "systemd hides home directories",
		t.TempDir():                          "tokenizer.json is missing",
		writeFiles(t, "tokenizer.json"):      "tokenizer.json is incomplete, altered",
	} {
		_, err := Open(dir)
		if err == nil || !strings.Contains(err.Error(), want) || !strings.HasSuffix(err.Error(), "model download "+dir) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
