// Command names adds the exported names of the module in the working directory to the cumulative list of all releases.
// The list has one Go file for each public package. The file uses every released name, so it compiles only while each
// name exists, keeps its type and, if it is a comparable struct, stays comparable. The command never removes an entry.
// release.sh runs it for each release:
//
//	go run ./test/compat/names test/compat/names/released
package main

import (
	"fmt"
	"go/constant"
	"go/format"
	"go/types"
	"log"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// offered are the packages that others may import, with the names of their files.
var offered = map[string]string{
	"ticketing": "root", "ticketing/client": "client", "ticketing/config": "config", "ticketing/gateway": "gateway",
	"ticketing/domain": "domain", "ticketing/plugins/abi": "abi", "ticketing/plugins/sdk/go": "sdk",
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: names DIRECTORY")
	}
	var paths []string
	for p := range offered {
		paths = append(paths, p)
	}
	all, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes}, paths...)
	if err != nil {
		log.Fatal(err)
	}
	for _, p := range all {
		if len(p.Errors) > 0 {
			log.Fatal(p.Errors)
		}
		if err := extend(path.Join(os.Args[1], offered[p.PkgPath]+"_test.go"), p.Types); err != nil {
			log.Fatal(err)
		}
	}
}

// extend adds the names of a package to its file, which it creates if necessary.
func extend(file string, p *types.Package) error {
	recorded, err := os.ReadFile(file)
	if err != nil && !os.IsNotExist(err) {
		return err
	}
	release, err := format.Source(program(p))
	if err != nil {
		return err
	}

	merged, err := merge(recorded, release)
	if err != nil {
		return err
	}
	return os.WriteFile(file, merged, 0o644)
}

// A writer writes the program for one package.
type writer struct {
	strings.Builder
	imports map[string]string // by path
}

func program(p *types.Package) []byte {
	w := &writer{imports: map[string]string{}}
	for _, name := range p.Scope().Names() {
		if o := p.Scope().Lookup(name); o.Exported() {
			w.use(o, w.name(p)+"."+name)
		}
	}
	var lines []string
	for p, name := range w.imports {
		if name == path.Base(p) {
			name = ""
		}
		lines = append(lines, fmt.Sprintf("%s %q\n", name, p))
	}
	slices.Sort(lines)
	return []byte(header + strings.Join(lines, "") + ")\n\n" + w.String())
}

// name returns the name of a package in the program, and imports it.
func (w *writer) name(p *types.Package) string {
	w.imports[p.Path()] = p.Name()
	return p.Name()
}

// text returns a type as source code. The compiler gives some unnamed results names such as #rv1, which are not valid.
func (w *writer) text(t types.Type) string {
	return strings.ReplaceAll(types.TypeString(t, w.name), "#rv", "rv")
}

// instance returns a type for one that has parameters, and its name with them.
func instance(t types.Type, params *types.TypeParamList, name string) (types.Type, string) {
	if params.Len() == 0 {
		return t, name
	}
	args := slices.Repeat([]types.Type{types.Typ[types.String]}, params.Len())
	t, err := types.Instantiate(nil, t, args, true)
	if err != nil {
		log.Fatalf("%s: %v", name, err)
	}
	return t, name + "[" + strings.TrimSuffix(strings.Repeat("string, ", params.Len()), ", ") + "]"
}

// use writes what a program may do with an exported name.
func (w *writer) use(o types.Object, name string) {
	switch o := o.(type) {
	case *types.Const:
		value := o.Val().ExactString()
		if o.Val().Kind() == constant.Float {
			value = "1.0*" + value // which is a fraction
		}
		// A key that is there twice does not compile: the value must be the same.
		fmt.Fprintf(w, "var _ = map[bool]%s{false: %s, %s == %s: %s}\n", w.text(types.Default(o.Type())), name, name, value, name)
	case *types.Var:
		fmt.Fprintf(w, "var _ *%s = &%s\n", w.text(o.Type()), name)
	case *types.Func:
		t, name := instance(o.Type(), o.Signature().TypeParams(), name)
		fmt.Fprintf(w, "var _ %s = %s\n", w.text(t), name)
	case *types.TypeName:
		if generic, ok := o.Type().(interface{ TypeParams() *types.TypeParamList }); ok { // a named type or an alias
			w.useType(instance(o.Type(), generic.TypeParams(), name))
			return
		}
		w.useType(o.Type(), name)
	}
}

func (w *writer) useType(t types.Type, name string) {
	switch u := t.Underlying().(type) {
	case *types.Interface:
		methods := w.methods(types.NewMethodSet(t))
		fmt.Fprintf(w, "var _ interface {%s} = %s(nil)\n", methods, name)
		if !grows(name) {
			fmt.Fprintf(w, "var _ %s = (interface {%s})(nil)\n", name, methods)
		}
		return
	case *types.Struct:
		fmt.Fprintf(w, "var _ = func(v *%s) {\n", name)
		for f := range u.Fields() {
			if f.Exported() {
				fmt.Fprintf(w, "var _ *%s = &v.%s\n", w.text(f.Type()), f.Name())
			}
		}
		w.WriteString("}\n")
		if types.Comparable(t) {
			fmt.Fprintf(w, "var _ map[%s]bool\n", name) // compiles only while the struct is comparable
		}
	default:
		fmt.Fprintf(w, "var _ = (*%s)((*%s)(nil))\n", w.text(u), name)
	}
	byValue := w.methods(types.NewMethodSet(t))
	all := w.methods(types.NewMethodSet(types.NewPointer(t)))
	if byValue != "" {
		fmt.Fprintf(w, "var _ interface {%s} = *new(%s)\n", byValue, name)
	}
	if all != byValue {
		fmt.Fprintf(w, "var _ interface {%s} = new(%s)\n", all, name)
	}
}

// methods lists the exported ones of a set, as an interface has them.
func (w *writer) methods(set *types.MethodSet) string {
	var list strings.Builder
	for m := range set.Methods() {
		if f := m.Obj(); f.Exported() {
			list.WriteString("\n" + f.Name() + strings.TrimPrefix(w.text(m.Type()), "func"))
		}
	}
	if list.Len() > 0 {
		list.WriteString("\n")
	}
	return list.String()
}
