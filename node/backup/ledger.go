package backup

import (
	"crypto/sha256"
	"fmt"
)

// A ledger records the size and checksum of each file that was read, for comparison with the manifest, which comes
// last.
type ledger struct {
	files         map[string]File
	manifestBytes []byte
	sumBytes      []byte
	cuts          int // shards whose first part was seen
	images        ImageTotals
}

func newLedger() *ledger { return &ledger{files: map[string]File{}} }

// note records a complete file.
func (l *ledger) note(name string, data []byte) error {
	if isImage(name) {
		l.images.add(sha256.Sum256(data), len(data))
		return nil
	}
	switch name {
	case manifestName:
		l.manifestBytes = append([]byte{}, data...)
	case sumName:
		l.sumBytes = append([]byte{}, data...)
	}
	return l.add(fileOf(name, data))
}

func (l *ledger) add(f File) error {
	if _, twice := l.files[f.Name]; twice {
		return fmt.Errorf("%s appears twice", f.Name)
	}
	if m := partPattern.FindStringSubmatch(f.Name); m != nil && m[2] == "000000" {
		l.cuts++
	}
	l.files[f.Name] = f
	return nil
}

// manifest decodes the manifest, and checks that it lists exactly the recorded files.
func (l *ledger) manifest() (Manifest, error) {
	m, err := decodeManifest(l.manifestBytes, l.sumBytes)
	if err != nil {
		return m, err
	}
	want := map[string]File{}
	for i := range m.Cuts {
		for _, p := range m.Cuts[i].Parts {
			want[p.Name] = p
		}
	}
	if m.Keys != nil {
		want[keysName] = *m.Keys
	}
	for name, f := range want {
		switch got, ok := l.files[name]; {
		case !ok:
			return m, fmt.Errorf("%s is missing", name)
		case got != f:
			return m, fmt.Errorf("%s is corrupt: its checksum does not match %s", name, manifestName)
		}
	}
	for name := range l.files {
		if _, ok := want[name]; !ok && name != manifestName && name != sumName {
			return m, fmt.Errorf("%s does not belong to this backup", name)
		}
	}
	return m, nil
}

// checkImages compares the image files that were seen with the manifest.
func (l *ledger) checkImages(m *Manifest) error {
	seen := l.images
	seen.Missing = m.Images.Missing
	if seen != m.Images {
		return fmt.Errorf("the image files do not match %s", manifestName)
	}
	return nil
}
