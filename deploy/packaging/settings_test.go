package packaging

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"ticketing/config"
)

func read(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func wantModelAndBucket(t *testing.T, file string, environ []string) {
	t.Helper()
	c, err := config.Read(file, environ, nil)
	settings := []string{c.ModelsLocal, c.S3Endpoint, c.S3Bucket, c.S3AccessKey, c.S3SecretKey}
	if err != nil || slices.Contains(settings, "") {
		t.Errorf("the model or the bucket is missing: %v, %+v", err, c)
	}
}

func TestPackageHasModelAndBucket(t *testing.T) {
	file := filepath.Join(t.TempDir(), "node.yaml")
	uncommented := regexp.MustCompile(`(?m)^#(\w|  )`).ReplaceAllString(read(t, "node.yaml"), "$1")
	if err := os.WriteFile(file, []byte(uncommented), 0o600); err != nil {
		t.Fatal(err)
	}
	wantModelAndBucket(t, file, nil)
}

func TestComposeHasModelAndBucket(t *testing.T) {
	var compose struct {
		Services map[string]struct{ Environment map[string]*string }
	}
	if err := yaml.Unmarshal([]byte(read(t, "../../compose.yaml")), &compose); err != nil {
		t.Fatal(err)
	}
	for _, node := range []string{"n1", "n2", "n3"} {
		var environ []string
		for name, value := range compose.Services[node].Environment {
			if value == nil { // passed on from the shell; an empty default would override the node's file
				environ = append(environ, name+"=set")
			}
		}
		wantModelAndBucket(t, "", environ)
	}
}

func TestKubernetesHasModelAndBucket(t *testing.T) {
	type container struct {
		Image   string
		Args    []string
		Env     []struct{ Name, Value string }
		EnvFrom []any `yaml:"envFrom"`
	}
	var set struct {
		Spec struct {
			Template struct {
				Spec struct {
					Containers []container
					Init       []container `yaml:"initContainers"`
				}
			}
		}
	}
	documents := strings.Split(strings.ReplaceAll(read(t, "../kubernetes/nodes.yaml"), "\n#model ", "\n"), "\n---\n")
	err := yaml.Unmarshal([]byte(documents[len(documents)-1]), &set)
	pod := set.Spec.Template.Spec
	if err != nil || len(pod.Init) != 1 {
		t.Fatalf("no init container: %v", err)
	}
	node, download := pod.Containers[0], pod.Init[0]
	model := struct{ Name, Value string }{"TICKETING_MODELS_LOCAL", download.Args[len(download.Args)-1]}
	if node.Image != download.Image || !slices.Contains(node.Env, model) || node.EnvFrom == nil {
		t.Errorf("the node lacks the bucket, or the model that is downloaded: %+v", pod)
	}
}
