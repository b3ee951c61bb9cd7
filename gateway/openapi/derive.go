package openapi

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Route has the facts about an operation that the server's route table declares.
type Route struct {
	Method, Path string
	Open         bool   // credentials are ignored
	Anonymous    bool   // credentials are optional
	Role         string // the role that the caller needs, if any
	KeyScope     string // the scope that an API key needs; empty if keys are refused
	BodyLimit    int    // in bytes
	RecentAuth   bool   // a browser session must have authenticated recently
	Reads        bool   // only reads, whatever its method
}

// standardErrors names the component of each error response that can be derived.
var standardErrors = map[string]string{
	"400":     "BadRequest",
	"401":     "Unauthorized",
	"403":     "Forbidden",
	"404":     "NotFound",
	"412":     "PreconditionFailed",
	"413":     "TooLarge",
	"415":     "UnsupportedMedia",
	"422":     "KeyReused",
	"428":     "PreconditionRequired",
	"429":     "RateLimited",
	"500":     "InternalError",
	"503":     "Unavailable",
	"default": "Protocol",
}

// derive adds security, extensions and standard responses to the operations of the routes.
func (d *Document) derive(routes []Route) error {
	for _, r := range routes {
		item := member(member(d.root, "paths"), r.Path)
		op := member(item, strings.ToLower(r.Method))
		if member(op, "responses") == nil {
			return fmt.Errorf("%s %s has no operation with responses", r.Method, r.Path)
		}
		statuses, err := d.errorStatuses(r, item, op)
		if err == nil {
			set(op, "responses", withStandardResponses(member(op, "responses"), statuses))
			err = errors.Join(addSecurity(op, r), d.addPosition(op, r))
		}
		if err != nil {
			return fmt.Errorf("%s %s: %w", r.Method, r.Path, err)
		}
	}
	if shared := member(member(d.root, "components"), "responses"); shared != nil {
		for i := 1; i < len(shared.Content); i += 2 {
			shared.Content[i] = withRequestID(shared.Content[i])
		}
	}
	return nil
}

// security returns the route's alternative security requirements, as YAML.
func (r Route) security() string {
	if r.Open {
		return "[]"
	}
	anonymous := ""
	csrf := ""
	if r.Anonymous {
		anonymous = "{}, "
	}
	if r.Method != "GET" {
		csrf = ", csrf: []"
	}
	return fmt.Sprintf("[%s{bearer: [%s]}, {session: [%[2]s]%s}]", anonymous, r.Role, csrf)
}

func addSecurity(op *yaml.Node, r Route) error {
	members := "security: " + r.security()
	if r.KeyScope != "" {
		members += "\nx-key-scope: " + r.KeyScope
	}
	if r.BodyLimit > 0 {
		members += "\nx-body-limit: " + strconv.Itoa(r.BodyLimit)
	}
	if r.RecentAuth {
		members += "\nx-recent-password: true"
	}
	var derived yaml.Node
	if err := yaml.Unmarshal([]byte(members), &derived); err != nil {
		return err
	}
	return merge(op, derived.Content[0], "operation")
}

// addPosition describes read-your-writes consistency. A write returns a position. A read takes one, and if its wait
// fails, a refusal can be stale too.
func (d *Document) addPosition(op *yaml.Node, r Route) error {
	switch {
	case r.Method != "GET" && !r.Reads:
		return d.addHeader(op, "Position", "200", "201", "202", "204")
	case r.Open:
		return nil
	}
	parameters := append(children(member(op, "parameters")), reference("parameters/Position"))
	set(op, "parameters", &yaml.Node{Kind: yaml.SequenceNode, Content: parameters})
	return d.addHeader(op, "Stale", "200", "304", "403", "404")
}

// addHeader adds a header to an operation's responses with the statuses, or to the components that they refer to.
func (d *Document) addHeader(op *yaml.Node, name string, statuses ...string) (err error) {
	for _, status := range statuses {
		response := member(member(op, "responses"), status)
		if response == nil {
			continue
		}
		if ref := member(response, "$ref"); ref != nil {
			if response, err = d.find(ref.Value); err != nil {
				return err
			}
		}
		headers := &yaml.Node{Kind: yaml.MappingNode, Content: children(member(response, "headers"))}
		set(headers, name, reference("headers/"+name))
		set(unalias(response), "headers", headers)
	}
	return nil
}

// errorStatuses returns the error responses that follow from an operation's route, body and parameters.
func (d *Document) errorStatuses(r Route, item, op *yaml.Node) ([]string, error) {
	statuses := []string{"400", "500", "default"}
	if !r.Open || r.Method != "GET" { // health checks and static documents are not limited and need no service
		statuses = append(statuses, "403", "429", "503")
	}
	if !r.Open {
		statuses = append(statuses, "401")
	}
	if strings.Contains(r.Path, "{") {
		statuses = append(statuses, "404")
	}
	if member(op, "requestBody") != nil {
		statuses = append(statuses, "413", "415")
	}
	for _, p := range append(children(member(item, "parameters")), children(member(op, "parameters"))...) {
		if ref := member(p, "$ref"); ref != nil {
			var err error
			if p, err = d.find(ref.Value); err != nil {
				return nil, err
			}
		}
		switch name := text(member(p, "name")); {
		case name == "space":
			statuses = append(statuses, "404")
		case name == "Idempotency-Key":
			statuses = append(statuses, "422")
		case name == "If-Match" && text(member(p, "required")) == "true":
			statuses = append(statuses, "412", "428")
		case name == "If-Match":
			statuses = append(statuses, "412")
		}
	}
	return statuses, nil
}

// withStandardResponses returns a copy of an operation's responses that also has the statuses, sorted by status.
// Responses that are written out take precedence. The original may be shared through a YAML anchor.
func withStandardResponses(written *yaml.Node, statuses []string) *yaml.Node {
	for pair := range slices.Chunk(children(written), 2) {
		statuses = append(statuses, pair[0].Value)
	}
	slices.Sort(statuses) // "default" sorts after digits
	all := &yaml.Node{Kind: yaml.MappingNode}
	for _, status := range slices.Compact(statuses) {
		if response := member(written, status); response != nil {
			set(all, status, withRequestID(response))
		} else {
			set(all, status, reference("responses/"+standardErrors[status]))
		}
	}
	return all
}

// withRequestID returns a copy of a response whose headers begin with X-Request-Id.
func withRequestID(response *yaml.Node) *yaml.Node {
	if member(response, "$ref") != nil {
		return response
	}
	headers := &yaml.Node{Kind: yaml.MappingNode}
	set(headers, "X-Request-Id", reference("headers/RequestId"))
	headers.Content = append(headers.Content, children(member(response, "headers"))...)
	response = &yaml.Node{Kind: yaml.MappingNode, Content: children(response)}
	set(response, "headers", headers)
	return response
}

func reference(component string) *yaml.Node {
	n := &yaml.Node{Kind: yaml.MappingNode}
	set(n, "$ref", scalar("#/components/"+component))
	return n
}
