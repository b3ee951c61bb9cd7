package peers

import (
	"context"
	"embed"
	"fmt"
	"strings"

	"github.com/open-policy-agent/opa/v1/ast"
	"github.com/open-policy-agent/opa/v1/rego"
	"github.com/open-policy-agent/opa/v1/storage/inmem"
)

//go:embed policy/*.rego
var policies embed.FS

// A Policy is one way to write the rule in Rego.
type Policy string

// Each policy's file explains its design. These are the fastest of a dozen variants: splitting the text into words and
// looking them up took 1.5 to 3 times as long, and a glob more than 10 times.
const (
	Contains Policy = "contains"
	Regex    Policy = "regex"
	nothing  Policy = "empty"
)

// opaRule is the rule in OPA's Go evaluator.
type opaRule struct {
	query rego.PreparedEvalQuery
	watch Watch
	key   *ast.Term
}

// NewOPA returns the rule in OPA's Go evaluator. The query is prepared once. The stored words and the input are AST
// values, so the evaluator does not convert them.
func NewOPA(words []string, p Policy, w Watch) (Rule, error) {
	text, err := policies.ReadFile("policy/" + string(p) + ".rego")
	if err != nil {
		return nil, err
	}
	list := make([]any, len(words))
	for i, word := range words {
		list[i] = word
	}
	store := inmem.NewFromObjectWithOpts(map[string]any{
		"words":   list,
		"pattern": "(?:^|[^0-9a-z])(" + strings.Join(words, "|") + ")(?:[^0-9a-z]|$)",
	}, inmem.OptReturnASTValuesOnRead(true))
	var options []rego.PrepareOption
	if p == Regex {
		options = append(options, rego.WithPartialEval()) // faster here, and slower for Contains, which it unrolls
	}
	query, err := rego.New(
		rego.Query("data.moderation.verdict"), rego.Module(string(p)+".rego", string(text)), rego.Store(store),
	).PrepareForEval(context.Background(), options...)
	if err != nil {
		return nil, err
	}
	return &opaRule{query, w, ast.StringTerm("text")}, nil
}

// Judge implements Rule.
func (e *opaRule) Judge(text string) (Verdict, error) {
	ctx := context.Background()
	if e.watch == Watched {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeLimit)
		defer cancel()
	}
	input := ast.NewObject([2]*ast.Term{e.key, ast.StringTerm(text)})
	results, err := e.query.Eval(ctx, rego.EvalParsedInput(input))
	if err != nil {
		return Verdict{}, err
	}
	if len(results) != 1 || len(results[0].Expressions) != 1 {
		return Verdict{}, fmt.Errorf("%d results", len(results))
	}
	verdict, ok := results[0].Expressions[0].Value.(map[string]any)
	if !ok {
		return Verdict{}, fmt.Errorf("a verdict %v", results[0].Expressions[0].Value)
	}
	if verdict["action"] != "reject" {
		return Verdict{}, nil
	}
	word, ok := verdict["word"].(string)
	if !ok {
		return Verdict{}, fmt.Errorf("a verdict %v without its word", verdict)
	}
	return Verdict{Rejected: true, Word: word}, nil
}

// Close implements Rule.
func (e *opaRule) Close() {}
