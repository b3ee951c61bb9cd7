package gateway

import (
	"log/slog"
	"reflect"
	"strings"
	"testing"
)

func TestNewRequiresEveryServiceButMail(t *testing.T) {
	t.Parallel()
	n := sharedNode(t)
	for field := range reflect.TypeFor[Services]().Fields() {
		services := n.real
		reflect.ValueOf(&services).Elem().FieldByIndex(field.Index).SetZero()

		_, err := New(Config{Dev: true}, services, newKeyring(), n.node, slog.New(slog.DiscardHandler))
		if field.Name == "Mail" {
			if err != nil {
				t.Errorf("without Mail: %v", err)
			}
		} else if err == nil || !strings.Contains(err.Error(), " "+field.Name+" ") {
			t.Errorf("without %s: %v, want an error that names the service", field.Name, err)
		}
	}
}
