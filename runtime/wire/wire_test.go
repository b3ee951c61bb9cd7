package wire

import (
	"bytes"
	"encoding/hex"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// golden returns one filled value of every stored or sent type. Zero fields would hide a changed key.
func golden() map[string]any {
	id := func(n byte) domain.ID {
		return domain.NewID(domain.Slot(n), time.UnixMilli(1_700_000_000_000+int64(n)), uint64(n))
	}
	values := map[string]any{}
	for t := domain.EventType(1); t < 200; t++ {
		if d := domain.NewEventData(t); d != nil {
			fill(reflect.ValueOf(d).Elem(), id)
			values["event-"+strings.ToLower(t.String())] = d
		}
	}
	for _, c := range []any{new(domain.SignUp), new(domain.StartSession), new(domain.EndSession), new(domain.RenewSession), new(domain.SetRoles),
		new(domain.CreatePost), new(domain.EditPost), new(domain.DeleteItem), new(domain.CreateComment), new(domain.EditComment),
		new(domain.OpenTicket), new(domain.DecideTicket), new(domain.UndoTicket), new(domain.UploadPlugin), new(domain.SetRule), new(domain.Created),
		new(domain.Credentials), new(domain.UserSession), new(domain.TicketChange), new(domain.PostChange), new(domain.CommentChange),
		new(domain.RefreshSession), new(domain.Refreshed), new(domain.SetPassword), new(domain.SetName), new(domain.SetDisabled),
		new(domain.RemoveUser), new(domain.StartProof), new(domain.ResetPassword), new(domain.VerifyEmail),
		new(domain.ClaimTicket), new(domain.ReleaseTicket), new(domain.NoteTicket), new(domain.EscalateTicket), new(domain.TicketCase),
		new(domain.ReadNotices), new(domain.AuthorRecord), new(domain.Error),
		new(domain.ClusterMap), new(domain.FoundCluster), new(domain.JoinCluster), new(domain.Joined), new(domain.AnnounceMember),
		new(domain.SetMember), new(domain.RaiseFormat), new(domain.AssignReplica), new(domain.StageReplica), new(domain.DropReplica), new(domain.FinishMember),
		new(domain.ExtendCluster), new(domain.RaiseReplication),
		new(domain.Suspend), new(domain.GiveName), new(domain.WishName), new(domain.StartHandover), new(domain.AccountEntry),
		new(domain.MoveEmail), new(domain.ChangeEmail), new(domain.RestoreEmail), new(domain.EmailChanged),
		new(domain.ChangeFollows), new(domain.ChangeEmailSettings), new(domain.QueueNotifications),
		new(domain.AuditEntry), new(domain.AuditRecorded), new(domain.AuditErasing),
		new(domain.KeepMail), new(domain.ChangeSite),
		new(domain.SetLike), new(domain.LikeResult), new(domain.ChangeThread), new(domain.ItemState),
		new(domain.CreateKey), new(domain.RotateKey), new(domain.EndKey),
		new(domain.CreateApp), new(domain.EndApp), new(domain.AppUser), new(domain.EnterByApp),
		new(domain.SetAppEmail),
		new(domain.SetWebhook), new(domain.ReplayWebhook), new(domain.Webhook), new(domain.WebhookEntry),
		new(domain.DeliveryReport), new(domain.ReportTaken), new(domain.AnnounceProblem),
		new(domain.NodeReport), new(domain.ClusterStatus)} {
		fill(reflect.ValueOf(c).Elem(), id)
		values[strings.ToLower(reflect.TypeOf(c).Elem().Name())] = c
	}
	values["meta-retrynote"] = &domain.Meta{RetryNote: "201"}
	values["meta-audit"] = &domain.Meta{Audit: &domain.AuditRecord{Details: map[string]string{"name": "value"}}}
	return values
}

// fill sets every exported field that travels to something that is not its zero value.
func fill(v reflect.Value, id func(byte) domain.ID) {
	switch v.Interface().(type) {
	case time.Time:
		v.Set(reflect.ValueOf(time.UnixMilli(1_700_000_000_123).UTC()))
		return
	case domain.ID:
		v.Set(reflect.ValueOf(id(5)))
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			// These fields of Meta have golden files of their own, instead of being part of every command's.
			separate := f.Type == reflect.TypeFor[*domain.AuditRecord]() || f.Name == "RetryNote"
			if f.IsExported() && f.Tag.Get("cbor") != "-" && !separate {
				fill(v.Field(i), id)
			}
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), id)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), id)
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i), id)
		}
	case reflect.String:
		v.SetString("text")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(3)
	case reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(2)
	}
}

// TestGolden pins every stored and sent type: a changed key, type or encoding turns it red.
func TestGolden(t *testing.T) {
	for name, v := range golden() {
		path := filepath.Join("testdata", name+".cbor.hex")
		got := Marshal(v)
		if *update {
			if err := os.WriteFile(path, []byte(hex.EncodeToString(got)+"\n"), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		text, err := os.ReadFile(path)
		if err != nil {
			t.Errorf("%s: %v (a new type? go test -update)", name, err)
			continue
		}
		want, err := hex.DecodeString(strings.TrimSpace(string(text)))
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(got, want) {
			t.Errorf("%s is encoded differently than before:\n got %x\nwant %x", name, got, want)
		}
		back := reflect.New(reflect.TypeOf(v).Elem())
		if err := Unmarshal(want, back.Interface()); err != nil {
			t.Errorf("%s: %v", name, err)
		} else if !reflect.DeepEqual(back.Interface(), v) {
			t.Errorf("%s does not come back:\n got %+v\nwant %+v", name, back.Interface(), v)
		}
	}
}

// TestUnknownFieldsAreKeptOut: a node reads what a newer one wrote, without the fields that it does not know.
func TestUnknownFieldsAreKeptOut(t *testing.T) {
	newer := struct {
		ID    domain.ID `cbor:"1,keyasint"`
		Extra string    `cbor:"999,keyasint"`
	}{domain.ID{0, 1}, "from the future"}
	var s domain.Session
	if err := Unmarshal(Marshal(newer), &s); err != nil || s.ID != newer.ID {
		t.Errorf("%+v, %v", s, err)
	}
}

func TestEventRoundTrip(t *testing.T) {
	c := domain.Comment{ID: domain.ID{0, 7, 1}, Author: domain.Author{ID: domain.ID{0, 9, 2}, Name: "Ada"}, Text: "hi"}
	c.Rev = 3
	v := AppendEvent(nil, 1_700_000_000_123, &domain.CommentCreated{Comment: c})
	ev, err := ReadEventHeader(5, v)
	if err != nil || ev.Seq != 5 || ev.Type != domain.EvCommentCreated || ev.Subject != c.ID || ev.Author != c.Author.ID || ev.Rev != 3 || ev.At.UnixMilli() != 1_700_000_000_123 {
		t.Fatalf("%+v, %v", ev, err)
	}
	if err := DecodeEventData(&ev); err != nil {
		t.Fatal(err)
	}
	if got := ev.Data.(*domain.CommentCreated).Comment; got.Text != "hi" {
		t.Errorf("%+v", got)
	}
	if _, err := ReadEventHeader(5, append([]byte{2}, v[1:]...)); err == nil {
		t.Error("an event of another format is read")
	}
	unknown := domain.Event{Seq: 1, Type: 60000, Data: []byte{0xa0}}
	if err := DecodeEventData(&unknown); err == nil {
		t.Error("an event of an unknown type is decoded")
	}
}

func TestEntryRoundTrip(t *testing.T) {
	h := EntryHeader{Base: 1 << 40, Time: 1_700_000_000_000, Head: 77, Events: 2, Format: Formats().Newest}
	b := AppendEntryHeader(nil, h)
	b = AppendSet(b, 2, []byte("k"), []byte("v"))
	b = AppendDelete(b, 3, []byte("gone"))
	b = AppendDeleteRange(b, 4, []byte("a"), []byte("b"))
	r, err := ReadEntry(b)
	if err != nil || r.Header != h {
		t.Fatalf("%+v, %v", r, err)
	}
	want := []Op{{OpSet, 2, []byte("k"), []byte("v")}, {OpDelete, 3, []byte("gone"), nil}, {OpDeleteRange, 4, []byte("a"), []byte("b")}}
	for _, w := range want {
		op, ok, err := r.Next()
		if err != nil || !ok || !reflect.DeepEqual(op, w) {
			t.Errorf("%+v %v %v, want %+v", op, ok, err, w)
		}
	}
	if _, ok, err := r.Next(); ok || err != nil {
		t.Error("the entry does not end")
	}
	for n := range len(b) {
		if err := readAll(b[:n]); n > 0 && err == nil && !endsAtOp(b, n) {
			t.Errorf("an entry cut at %d is accepted", n)
		}
	}
}

func endsAtOp(b []byte, n int) bool {
	r, err := ReadEntry(b)
	for err == nil {
		if len(b)-len(r.rest) == n {
			return true
		}
		var ok bool
		if _, ok, err = r.Next(); !ok {
			break
		}
	}
	return false
}

func readAll(b []byte) error {
	r, err := ReadEntry(b)
	for ok := true; err == nil && ok; {
		_, ok, err = r.Next()
	}
	return err
}

func FuzzEntry(f *testing.F) {
	f.Add(AppendSet(AppendEntryHeader(nil, EntryHeader{Base: 1, Head: 2, Events: 1}), 2, []byte("k"), []byte("v")))
	f.Add([]byte{1})
	f.Add(entryOf(make([]byte, 1000)))
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := readAll(b); err != nil && !errors.Is(err, ErrEntry) {
			t.Errorf("%v", err)
		}
	})
}

func BenchmarkMarshalComment(b *testing.B) {
	c := domain.Comment{ID: domain.ID{0, 7, 1}, Post: domain.ID{0, 7}, Author: domain.Author{ID: domain.ID{0, 9, 2}, Name: "Ada"}, Text: strings.Repeat("word ", 20)}
	c.Rev, c.Status, c.CreatedAt, c.Moved = 1, domain.Pending, time.UnixMilli(1_700_000_000_123).UTC(), 1
	enc := Marshal(&c)
	b.Run("marshal", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			Marshal(&c)
		}
	})
	b.Run("marshal by the library", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			byLibrary(&c)
		}
	})
	b.Run("unmarshal", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			var d domain.Comment
			if err := Unmarshal(enc, &d); err != nil {
				b.Fatal(err)
			}
		}
	})
}
