package integrations_test

import (
	"bytes"
	"context"
	"io"
	"strings"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// memberWithHandle signs up an account whose handle, such as "the-ann", an import cannot derive from its name.
func memberWithHandle(s *testserver.Site, name string) *client.Client {
	c := s.Client("", "")
	email := strings.ToLower(name) + "@example.org"
	must(c.SignUp(s.Ctx, email, testserver.Password, name, client.WithHandle("the-"+strings.ToLower(name))))
	must(0, c.SignIn(s.Ctx, email, testserver.Password))
	return c
}

// exportOf returns the operator's export of a space. The space "" is the whole server, and "-" is the default space.
func exportOf(s *testserver.Site, space string) string { return exportAs(s, s.Operator, space) }

// exportAs is [exportOf] for another caller.
func exportAs(s *testserver.Site, by *client.Client, space string) string {
	body := must(by.ExportContent(s.Ctx, client.ExportOptions{Space: space}))
	defer body.Close()

	var out bytes.Buffer
	must(restore.Copy(&out, body, nil))
	return out.String()
}

// importExport imports an export into its original spaces, and returns the number of new records.
func importExport(s *testserver.Site, export string) int {
	s.T.Helper()
	return sendExport(s, export, nil, domain.ID{})
}

// importCopy is [importExport] into another space.
func importCopy(s *testserver.Site, export, space string) int {
	s.T.Helper()
	return sendExport(s, export, &space, domain.ID{})
}

func sendExport(s *testserver.Site, export string, space *string, importID domain.ID) (created int) {
	s.T.Helper()
	options := restore.Options{Space: space}
	result := must(restore.Send(s.Ctx, recordSink(s, importID), strings.NewReader(export), options))
	if result.Failed > 0 {
		s.T.Fatalf("%+v", result.Faults)
	}

	for _, counts := range result.ByType {
		created += counts.New
	}
	return created
}

// recordSink stores records on a server. They count toward a recorded import, unless its ID is zero.
func recordSink(s *testserver.Site, importID domain.ID) restore.Server {
	return func(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
		return s.Operator.ImportRecords(ctx, importID, records)
	}
}

func countRecords(export string) *restore.Contents {
	return must(restore.Copy(io.Discard, strings.NewReader(export), nil))
}

// wantDecided reads a new or edited comment again, checks that the rules have decided it, and returns it.
func wantDecided(s *testserver.Site, by *client.Client, c client.Comment) client.Comment {
	s.T.Helper()
	c = must(by.Comment(s.Ctx, c.PostID, c.ID))
	assert.Equal(s.T, "the comment is decided", c.Status != domain.Pending, true)
	return c
}

// awaitValue waits for a value that an import sets asynchronously. After a timeout, it reports the last difference.
func awaitValue[T any](s *testserver.Site, what string, want T, get func() T) {
	s.T.Helper()
	var got T
	defer func() { assert.Equal(s.T, what, got, want) }()

	s.Until(what+" is as expected", func() bool {
		got = get()
		return cmp.Equal(got, want, cmpopts.EquateEmpty())
	})
}
