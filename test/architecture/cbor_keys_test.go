package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

// A struct shares its CBOR keys with the structs that it embeds. If a key occurs twice, the encoder silently drops a
// field, and stored values are decoded into the wrong one.
func TestCBORKeysAreDistinct(t *testing.T) {
	structs := structTypes{}
	for _, dir := range []string{"actors", "domain", "node", "runtime"} {
		if err := filepath.WalkDir(checkout.Path(dir), structs.addFile); err != nil {
			t.Fatal(err)
		}
	}

	for name, declared := range structs {
		encoded := slices.ContainsFunc(declared.Fields.List, func(f *ast.Field) bool { return cborKey(f) != "" })
		if !encoded {
			continue
		}

		fields := map[string]string{}
		structs.eachKey(name, func(key, field string) {
			if other, taken := fields[key]; taken {
				t.Errorf("%s: %s and %s both have the key %s", name, other, field, key)
			}
			fields[key] = field
		})
	}
}

// structTypes has declarations by their qualified names, such as domain.Session.
type structTypes map[string]*ast.StructType

func (s structTypes) addFile(path string, _ fs.DirEntry, err error) error {
	if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
		return err
	}
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		return err
	}

	for node := range ast.Preorder(file) {
		if spec, ok := node.(*ast.TypeSpec); ok {
			if declared, ok := spec.Type.(*ast.StructType); ok {
				s[file.Name.Name+"."+spec.Name.Name] = declared
			}
		}
	}
	return nil
}

// eachKey visits the keys of a struct, and those of the structs that it embeds without a key.
func (s structTypes) eachKey(name string, visit func(key, field string)) {
	if s[name] == nil {
		return
	}

	for _, field := range s[name].Fields.List {
		typeName := strings.TrimPrefix(sourceOf(field.Type), "*")
		if !strings.Contains(typeName, ".") {
			pkg, _, _ := strings.Cut(name, ".")
			typeName = pkg + "." + typeName
		}

		switch key := cborKey(field); {
		case key == "" && field.Names == nil:
			s.eachKey(typeName, visit)
		case key == "", key == "-":
		case field.Names == nil:
			visit(key, typeName)
		default:
			visit(key, name+"."+field.Names[0].Name)
		}
	}
}

func cborKey(field *ast.Field) string {
	if field.Tag == nil {
		return ""
	}
	tag := reflect.StructTag(strings.Trim(field.Tag.Value, "`"))
	key, _, _ := strings.Cut(tag.Get("cbor"), ",")
	return key
}
