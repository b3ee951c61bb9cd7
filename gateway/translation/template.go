package translation

import (
	"regexp"
	"strings"
	"text/template/parse"
	"unicode"
)

// Say returns the translation of a sentence, or the sentence itself if there is none.
type Say func(english string) string

// Template translates a parsed template in place, before its first use. It covers the text, the human-readable
// attributes, and the labels and hints passed to the function field. Actions within a sentence become numbered
// placeholders.
func Template(t *parse.Tree, say Say) { (&walker{say: say}).list(t.Root, inText) }

// htmlContext is the position of a template fragment in the HTML syntax.
type htmlContext int

const (
	inText           htmlContext = iota
	inTag                        // among the attributes of a tag
	inTextAttribute              // in the value of a human-readable attribute
	inOtherAttribute             // in the value of any other attribute
)

// textAttributes are the attributes that users see, or hear from a screen reader.
var textAttributes = map[string]bool{"title": true, "placeholder": true, "aria-label": true, "alt": true, "label": true}

type walker struct{ say Say }

// firstAction is the first of the private-use runes that stand in for template actions during translation.
const firstAction = '\uE000'

// list translates a list of nodes as one text, because a sentence can span actions.
func (w *walker) list(l *parse.ListNode, at htmlContext) {
	if l == nil {
		return
	}
	var text strings.Builder
	var actions []parse.Node
	for _, n := range l.Nodes {
		if t, ok := n.(*parse.TextNode); ok {
			text.Write(t.Text)
			continue
		}
		text.WriteRune(firstAction + rune(len(actions)))
		actions = append(actions, n)
	}
	if all := text.String(); at == inText && !strings.Contains(all, "<") && attribute.MatchString(all) {
		at = inTag // a template that is included among a tag's attributes
	}
	p := page{walker: w, actions: actions}
	done := p.translate(text.String(), at)

	l.Nodes = l.Nodes[:0:0]
	for done != "" {
		i := strings.IndexFunc(done, isAction)
		if i < 0 {
			i = len(done)
		}
		if i > 0 {
			l.Nodes = append(l.Nodes, &parse.TextNode{NodeType: parse.NodeText, Text: []byte(done[:i])})
		}
		if done = done[i:]; done != "" {
			r := []rune(done[:len(string(firstAction))])[0]
			l.Nodes = append(l.Nodes, actions[r-firstAction])
			done = done[len(string(firstAction)):]
		}
	}
}

func isAction(r rune) bool { return r >= firstAction && r <= '\uF8FF' }

// page translates the text of one node list, and holds the actions that were replaced in it.
type page struct {
	*walker
	actions []parse.Node
}

func (p *page) translate(text string, at htmlContext) string {
	switch at {
	case inText:
		return p.text(text)
	case inTag:
		return p.tag(text)
	case inTextAttribute:
		p.translateActions(text, inTextAttribute)
		return p.run(splitActions(text))
	}
	p.translateActions(text, inOtherAttribute)
	return text
}

// translateActions translates the contents of the actions in text.
func (p *page) translateActions(text string, at htmlContext) {
	for _, r := range text {
		if isAction(r) {
			p.action(p.actions[r-firstAction], at)
		}
	}
}

var attribute = regexp.MustCompile(`([a-z-]+)="([^"]*)"`)

// tag translates the attributes of a tag, or of a part of one.
func (p *page) tag(text string) string {
	var out strings.Builder
	done := 0
	for _, m := range attribute.FindAllStringSubmatchIndex(text, -1) {
		p.translateActions(text[done:m[4]], inTag)
		out.WriteString(text[done:m[4]])
		at := inOtherAttribute
		if textAttributes[text[m[2]:m[3]]] {
			at = inTextAttribute
		}
		out.WriteString(p.translate(text[m[4]:m[5]], at))
		done = m[5]
	}
	p.translateActions(text[done:], inTag)
	return out.String() + text[done:]
}

// action translates an action's branches and function arguments.
func (w *walker) action(n parse.Node, at htmlContext) {
	branch := func(b *parse.BranchNode) {
		w.pipe(b.Pipe)
		w.list(b.List, at)
		w.list(b.ElseList, at)
	}
	switch n := n.(type) {
	case *parse.IfNode:
		branch(&n.BranchNode)
	case *parse.WithNode:
		branch(&n.BranchNode)
	case *parse.RangeNode:
		branch(&n.BranchNode)
	case *parse.ActionNode:
		w.pipe(n.Pipe)
	case *parse.TemplateNode:
		w.pipe(n.Pipe)
	}
}

// pipe translates the label and hint arguments of calls to the function field.
func (w *walker) pipe(p *parse.PipeNode) {
	if p == nil {
		return
	}
	for _, c := range p.Cmds {
		for _, a := range c.Args {
			if inner, ok := a.(*parse.PipeNode); ok {
				w.pipe(inner)
			}
		}
		name, _ := c.Args[0].(*parse.IdentifierNode)
		if name == nil || name.Ident != "field" || len(c.Args) < 4 {
			continue
		}
		w.argument(c.Args[3])
		for i := 5; i+1 < len(c.Args); i += 2 {
			if s, ok := c.Args[i].(*parse.StringNode); ok && s.Text == "hint" {
				w.argument(c.Args[i+1])
			}
		}
	}
}

func (w *walker) argument(n parse.Node) {
	if s, ok := n.(*parse.StringNode); ok {
		s.Text = w.say(s.Text)
	}
}

// hasWords reports whether s has at least two letters. A single letter is the name of a keyboard key.
func hasWords(s string) bool {
	letters := 0
	for _, r := range s {
		if unicode.IsLetter(r) {
			letters++
		}
	}
	return letters > 1
}
