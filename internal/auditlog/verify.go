package auditlog

import (
	"bufio"
	"bytes"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// maxLine limits a line of an export, in bytes. Real lines are far shorter.
const maxLine = 64 << 10

// Trust is what the auditor knows from another source than the export.
type Trust struct {
	Key     string      // the verifier key that must have signed the export; empty: any
	Earlier *Checkpoint // a state that the log must extend; its origin differs if the log was restored since
}

// A Report describes a valid export.
type Report struct {
	Checkpoint
	Signed api.AuditCheckpoint
	Erased int // entries with erased personal data
}

type verifier struct {
	trust  Trust
	tree   Tree
	erased int
	// names and subjects are the indexes of entries with an erasure that no entry has listed yet.
	names, subjects map[int64]bool
}

// Verify checks an export. Its memory use grows only with the number of erased entries.
func Verify(export io.Reader, trust Trust) (Report, error) {
	v := &verifier{trust: trust, names: map[int64]bool{}, subjects: map[int64]bool{}}
	in := bufio.NewReaderSize(export, maxLine)
	for {
		if e := trust.Earlier; e != nil && e.Size == v.tree.Size && e.Root != v.tree.Root() {
			return Report{}, fmt.Errorf("the first %d entries do not match the earlier checkpoint", e.Size)
		}
		text, err := in.ReadSlice('\n')
		switch {
		case errors.Is(err, io.EOF):
			return Report{}, errors.New("the export is incomplete: it does not end with a checkpoint")
		case errors.Is(err, bufio.ErrBufferFull):
			err = errors.New("the line is too long")
		case err == nil && bytes.HasPrefix(text, []byte(`{"checkpoint":`)):
			return v.finish(bytes.Clone(text), in)
		case err == nil:
			err = v.add(text)
		}
		if err != nil {
			return Report{}, fmt.Errorf("line %d: %w", v.tree.Size+1, err)
		}
	}
}

// checkEncoding reports an error unless text is exactly the line that an export has for v.
func checkEncoding(text []byte, v any) error {
	if canonical, err := encodeLine(v); err != nil || !bytes.Equal(text, canonical) {
		return errors.New("the line was altered or reformatted")
	}
	return nil
}

func (v *verifier) add(text []byte) error {
	var l line
	if err := json.Unmarshal(text, &l); err != nil {
		return fmt.Errorf("not an audit log entry: %w", err)
	}
	e := l.entry()
	if err := checkEncoding(text, lineOf(e)); err != nil {
		return err
	}
	if e.Index != v.tree.Size {
		return fmt.Errorf("found entry %d in place of entry %d", e.Index, v.tree.Size)
	}
	v.trackErasures(e)
	v.tree.Append(e)
	return nil
}

func (v *verifier) trackErasures(e *domain.AuditEntry) {
	for _, index := range e.ErasedNames {
		delete(v.names, index)
	}
	for _, index := range e.ErasedSubjects {
		delete(v.subjects, index)
	}
	if e.NameSeal.Erased() {
		v.names[e.Index] = true
	}
	if e.SubjectSeal.Erased() {
		v.subjects[e.Index] = true
	}
	if e.NameSeal.Erased() || e.SubjectSeal.Erased() {
		v.erased++
	}
}

// finish checks the last line against the entries.
func (v *verifier) finish(text []byte, rest *bufio.Reader) (r Report, err error) {
	if err = json.Unmarshal(text, &r.Signed); err == nil {
		err = checkEncoding(text, &r.Signed)
	}
	if err == nil {
		r.Checkpoint, err = open(r.Signed)
	}
	if err != nil {
		return Report{}, fmt.Errorf("line %d: %w", v.tree.Size+1, err)
	}
	maps.Copy(v.names, v.subjects)
	switch _, end := rest.Peek(1); {
	case end == nil:
		err = errors.New("the export continues after its checkpoint")
	case !errors.Is(end, io.EOF):
		err = end
	case v.trust.Key != "" && v.trust.Key != r.Signed.Key:
		err = fmt.Errorf("the export is signed by %s, not by the trusted key", r.Signed.Key)
	case r.Size != v.tree.Size:
		err = fmt.Errorf("the checkpoint covers %d entries, but the export has %d", r.Size, v.tree.Size)
	case r.Root != v.tree.Root():
		err = errors.New("the entries do not match the signed checkpoint: at least one was altered")
	case v.trust.Earlier != nil && v.trust.Earlier.Size > r.Size:
		err = fmt.Errorf("the earlier checkpoint covers %d entries, but the export has only %d",
			v.trust.Earlier.Size, r.Size)
	case len(v.names) > 0:
		err = fmt.Errorf("data was removed from entry %d, but the log records no such erasure",
			slices.Min(slices.Collect(maps.Keys(v.names))))
	}
	if err != nil {
		return Report{}, err
	}
	r.Erased = v.erased
	return r, nil
}
