package compat_test

import (
	"fmt"
	"go/types"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"ticketing/test/compat"
)

func TestGoPackagesStay(t *testing.T) {
	config := &packages.Config{Mode: packages.NeedName | packages.NeedTypes}
	public, err := packages.Load(config, "ticketing/client", "ticketing/plugins/sdk/go")
	if err != nil || packages.PrintErrors(public) > 0 {
		t.Fatal("the packages do not load:", err)
	}

	l := listing{seen: map[types.Object]bool{}}
	for _, p := range public {
		for _, name := range p.Types.Scope().Names() {
			l.object(p.Types.Scope().Lookup(name))
		}
	}
	compat.Keep(t, "go.txt", l.lines)
}

// A listing has a line for each exported name, field and method, and for those of the module's types that they use.
type listing struct {
	lines []string
	seen  map[types.Object]bool
}

func (l *listing) object(o types.Object) {
	if !o.Exported() || l.seen[o] || o.Pkg() == nil || !strings.HasPrefix(o.Pkg().Path(), "ticketing/") {
		return
	}
	l.seen[o] = true

	name := o.Pkg().Name() + "." + o.Name()
	_, isType := o.(*types.TypeName)
	if constant, ok := o.(*types.Const); ok {
		l.add(name+" = "+constant.Val().ExactString(), o.Type())
	} else if named, ok := o.Type().(*types.Named); ok && isType {
		l.members(name, named)
	} else {
		l.add(name, types.Unalias(o.Type()))
	}
}

func (l *listing) members(name string, t *types.Named) {
	if s, ok := t.Underlying().(*types.Struct); ok {
		for f := range s.Fields() {
			if f.Exported() {
				l.add(name+"."+f.Name(), f.Type())
			}
		}
	} else {
		l.add(name, t.Underlying())
	}
	for m := range t.Methods() {
		if m.Exported() {
			l.add(name+"."+m.Name(), m.Type())
		}
	}
	for _, other := range t.Obj().Pkg().Scope().Names() {
		if c, ok := t.Obj().Pkg().Scope().Lookup(other).(*types.Const); ok && c.Type() == t {
			l.object(c)
		}
	}
}

func (l *listing) add(name string, t types.Type) { l.lines = append(l.lines, name+" "+l.text(t)) }

// text describes a type without aliases and the names of parameters, and lists the named types in it.
func (l *listing) text(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		l.object(t.Obj())
		for argument := range t.TypeArgs().Types() {
			l.text(argument)
		}
	case *types.Pointer:
		return "*" + l.text(t.Elem())
	case *types.Slice:
		return "[]" + l.text(t.Elem())
	case *types.Map:
		return fmt.Sprintf("map[%s]%s", l.text(t.Key()), l.text(t.Elem()))
	case *types.Signature:
		return fmt.Sprintf("func(%s) (%s)", l.tuple(t.Params(), t.Variadic()), l.tuple(t.Results(), false))
	}
	return types.TypeString(types.Unalias(t), (*types.Package).Name)
}

func (l *listing) tuple(t *types.Tuple, variadic bool) string {
	var all []string
	for v := range t.Variables() {
		all = append(all, l.text(v.Type()))
	}
	if variadic {
		all[len(all)-1] += "..."
	}
	return strings.Join(all, ", ")
}
