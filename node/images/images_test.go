package images

import (
	"errors"
	"io/fs"
	"log/slog"
	"strings"
	"testing"

	"ticketing/domain"
)

func TestOpenBreakerAdmitsOneCall(t *testing.T) {
	b, ctx := &breaker{log: slog.New(slog.DiscardHandler)}, t.Context()
	overlapping := func() (admitted bool) {
		_ = b.do(ctx, func() error {
			_ = b.do(ctx, func() error { admitted = true; return nil })
			return nil
		})
		return admitted
	}
	for _, harmless := range []error{fs.ErrNotExist, domain.Errorf(domain.Limited, "Over the quota.")} {
		if err := b.do(ctx, func() error { return harmless }); !errors.Is(err, harmless) || !overlapping() {
			t.Errorf("%v became %v, or opened the breaker", harmless, err)
		}
	}
	if err := b.do(ctx, func() error { return errors.New("no route") }); domain.KindOf(err) != domain.Unavailable {
		t.Errorf("a failure: %v", err)
	}
	if overlapping() {
		t.Error("the open breaker admitted a second call")
	}
	if !overlapping() {
		t.Error("a success did not close the breaker")
	}
}

// File names come from backups, so none may lead out of its folder.
func FuzzParseFile(f *testing.F) {
	f.Add(File{domain.ID{1, 2}, domain.ImageBlurred}.String())
	f.Add("../" + File{}.String())
	f.Add(File{}.String() + partialSuffix)
	f.Fuzz(func(t *testing.T, name string) {
		file, ok := ParseFile(name)
		if again, _ := ParseFile(file.String()); ok && (again != file || strings.ContainsAny(name, `/\`) ||
			strings.HasSuffix(name, partialSuffix)) {
			t.Errorf("%q is read as %v", name, file)
		}
	})
}
