package gateway

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/openapi"
)

// contract holds what goes over the wire to the description.
type contract struct {
	validator *validator
	model     *openapi.Model
}

// theContract is built once for all tests of the package.
var theContract = sync.OnceValues(func() (*contract, error) {
	g, err := newOffline()
	if err != nil {
		return nil, err
	}
	d, err := g.web.Document()
	if err != nil {
		return nil, err
	}
	v, err := newValidator(d)
	if err != nil {
		return nil, err
	}
	m, err := d.Model()
	return &contract{v, m}, err
})

// ofTheProtocol are the statuses that no operation describes, because every one may have them.
var ofTheProtocol = []int{405, 408, 417, 421, 431, 501, 505}

// operation finds the operation of a request, nil if there is none.
func (k *contract) operation(method, path string) *openapi.Operation {
	got := strings.Split(path, "/")
	var best *openapi.Operation
	for i := range k.model.Operations {
		op := &k.model.Operations[i]
		want := strings.Split(op.Path, "/")
		if op.Method == method && slices.EqualFunc(want, got, func(w, g string) bool { return w == g || strings.HasPrefix(w, "{") && g != "" }) &&
			(best == nil || strings.Count(op.Path, "{") < strings.Count(best.Path, "{")) {
			best = op
		}
	}
	return best
}

// check reports how a request and its reply break the description. A request that the description refuses must be refused
// by the server; the other way round, there are faults that a description cannot know.
func (k *contract) check(req *http.Request, body string, resp *http.Response, reply []byte) error {
	op := k.operation(req.Method, req.URL.EscapedPath())
	if op == nil {
		return checkUndescribed(req, resp)
	}
	name := fmt.Sprintf("%s %s → %d", req.Method, req.URL, resp.StatusCode)
	if slices.Contains(ofTheProtocol, resp.StatusCode) {
		return nil
	}
	if err := checkCodes(resp, reply); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if resp.Header.Get("Content-Encoding") != "" {
		return nil // the same reply is checked as plain text elsewhere
	}
	if strings.Contains(resp.Header.Get("Content-Type"), "json") && len(reply) > 0 && reply[len(reply)-1] != '\n' {
		return fmt.Errorf("%s: the next line in a terminal begins behind this answer: %s", name, short(reply))
	}
	if _, ok := op.Responses.Get(fmt.Sprint(resp.StatusCode)); !ok {
		return fmt.Errorf("%s: the status is not described: %s", name, short(reply))
	}
	if err := k.validator.reply(op, req, resp, reply); err != nil {
		return fmt.Errorf("%s: the reply is not as described: %s\n%w", name, short(reply), err)
	}
	if resp.StatusCode < 300 {
		if err := k.validator.request(op, req, body); err != nil {
			return fmt.Errorf("%s: the server takes what the description refuses: %s\n%w", name, short([]byte(body)), err)
		}
	}
	return nil
}

// checkCodes holds a problem to the codes that there are: one fits the status, and those of fields are of fields.
func checkCodes(resp *http.Response, reply []byte) error {
	if resp.Header.Get("Content-Type") != "application/problem+json" || len(reply) == 0 {
		return nil
	}
	var p struct {
		Code   domain.Code
		Errors []domain.FieldError
	}
	if err := json.Unmarshal(reply, &p); err != nil {
		return err
	}
	if !knownCode(p.Code, resp.StatusCode) {
		return fmt.Errorf("the code %q is none of status %d", p.Code, resp.StatusCode)
	}
	for _, e := range p.Errors {
		if (e.Field != "" || e.Code != p.Code) && !knownCode(e.Code, http.StatusOK) {
			return fmt.Errorf("the code %q of the field %q is not one of fields", e.Code, e.Field)
		}
	}
	return nil
}

func knownCode(code domain.Code, status int) bool {
	return slices.ContainsFunc(domain.Codes(), func(c domain.CodeMeaning) bool { return c.Code == code && edge.StatusFor(c.Kind) == status })
}

// checkUndescribed is for what the description does not have: pages are not its business, everything else is refused.
func checkUndescribed(req *http.Request, resp *http.Response) error {
	if !strings.HasPrefix(req.URL.Path, "/api/") || req.Method == http.MethodHead || req.Method == http.MethodOptions {
		return nil
	}
	if strings.HasPrefix(req.URL.Path, "/api/spaces/") && strings.Contains(req.URL.Path, "/matrix/") {
		return nil // another product's API, whose responses package adapters checks
	}
	if resp.StatusCode < 400 || resp.Header.Get("Content-Type") != "application/problem+json" {
		return fmt.Errorf("%s %s is not described, but answers %d", req.Method, req.URL, resp.StatusCode)
	}
	return nil
}

// short makes the beginning of a body fit to be printed.
func short(b []byte) string {
	return strings.ToValidUTF8(string(b[:min(len(b), 400)]), "?")
}

// keepContract fails the test when a request and its reply break the description.
func keepContract(t testing.TB, req *http.Request, body string, resp *http.Response, reply []byte) {
	t.Helper()
	k, err := theContract()
	if err != nil {
		t.Fatal(err)
	}
	if err := k.check(req, body, resp, reply); err != nil {
		t.Error(err)
	}
}
