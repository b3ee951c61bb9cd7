package localmodel

import (
	"bufio"
	"crypto/sha256"
	_ "embed"
	"encoding/binary"
	"encoding/hex"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"golang.org/x/exp/mmap"

	"ticketing/internal/models/localmodel/encoder"
	"ticketing/internal/models/localmodel/tokenizer"
)

const weightsFile = "weights.bin"

// weightsDigest is the SHA-256 digest of the weights that the embedded adapter yields.
//
//go:embed weights.sha256
var weightsDigest string

// A pinnedFile is a file whose content is known.
type pinnedFile struct {
	name, sha256 string
	size         int64 // of a file that is downloaded
}

var (
	tokenizerFile = pinnedFile{"tokenizer.json",
		"2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8", 9_081_518}
	baseFile = pinnedFile{"model.safetensors",
		"eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b", 470_641_600}
)

func (p pinnedFile) verify(dir string) error {
	f, err := os.Open(filepath.Join(dir, p.name))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s is missing", p.name)
	} else if err != nil {
		return err
	}
	defer f.Close()
	hash := sha256.New()
	if _, err := io.Copy(hash, f); err != nil {
		return err
	}
	if hex.EncodeToString(hash.Sum(nil)) != p.sha256 {
		return fmt.Errorf("%s is incomplete, altered or from another release (its SHA-256 digest differs)", p.name)
	}
	return nil
}

// Verify checks that a folder has this binary's model. The error says what is wrong, and how to repair it.
func Verify(dir string) error {
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("the model in %s is not usable: %w; if the folder exists, move it into the data directory, "+
			"because systemd hides home directories and a container sees only its volumes; "+
			"otherwise run: ticketing model download %[1]s", dir, errors.Unwrap(err))
	}
	for _, p := range []pinnedFile{tokenizerFile, {name: weightsFile, sha256: strings.TrimSpace(weightsDigest)}} {
		if err := p.verify(dir); errors.Is(err, fs.ErrPermission) {
			return fmt.Errorf("the model in %s is not usable: %w; let the server's user read the folder", dir, err)
		} else if err != nil {
			return fmt.Errorf("the model in %s is not usable: %w; run: ticketing model download %[1]s", dir, err)
		}
	}
	return nil
}

// Open verifies a folder and loads its model. The token table is mapped into memory, not read.
func Open(dir string) (*Model, error) {
	if err := Verify(dir); err != nil {
		return nil, err
	}
	m := &Model{network: &network{Encoder: encoder.New()}}
	vocabulary, err := os.ReadFile(filepath.Join(dir, tokenizerFile.name))
	if err != nil {
		return nil, err
	}
	if m.tokenizer, err = tokenizer.Parse(vocabulary); err != nil {
		return nil, err
	}

	if _, err := binary.Decode(exitsFile, binary.LittleEndian, &m.exits); err != nil {
		return nil, err
	}
	if err := json.Unmarshal(calibrationFile, &m.calibration); err != nil {
		return nil, err
	}

	path := filepath.Join(dir, weightsFile)
	if err := m.network.read(path); err != nil {
		return nil, err
	}
	if m.table, err = mmap.Open(path); err != nil {
		return nil, err
	}
	debug.FreeOSMemory() // parsing leaves more garbage than the model keeps
	return m, nil
}

func (n *network) read(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = f.Seek(vocabularySize*rowBytes, io.SeekStart)
	in := bufio.NewReader(f)
	for _, tensor := range n.tensors() {
		if err == nil {
			err = binary.Read(in, binary.LittleEndian, tensor)
		}
	}
	return err
}
