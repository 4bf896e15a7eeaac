// Verify checks a copy of a ledger with golang.org/x/mod/sumdb, which shares no code with Massif.
//
//	verify KEY tree DIRECTORY
//	verify KEY inclusion PROOF
//	verify KEY consistency EARLIER_CHECKPOINT LATER_CHECKPOINT HASH...
package main

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func check(err error) {
	if err != nil {
		fmt.Println("rejected:", err)
		os.Exit(1)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func open(text []byte) tlog.Tree {
	verifier := must(note.NewVerifier(os.Args[1]))
	lines := strings.Split(must(note.Open(text, note.VerifierList(verifier))).Text, "\n")
	if len(lines) != 4 || lines[0] != verifier.Name() {
		check(fmt.Errorf("not a checkpoint of %s", verifier.Name()))
	}
	return tlog.Tree{N: must(strconv.ParseInt(lines[1], 10, 64)), Hash: must(tlog.ParseHash(lines[2]))}
}

func hashes(lines []string) (all []tlog.Hash) {
	for _, line := range lines {
		all = append(all, must(tlog.ParseHash(line)))
	}
	return all
}

// readTile converts the path, because those of sumdb contain the height and call the entry bundles "data".
func readTile(directory string, tile tlog.Tile) []byte {
	path := strings.NewReplacer("tile/8/data/", "tile/entries/", "tile/8/", "tile/").Replace(tile.Path())
	return must(os.ReadFile(filepath.Join(directory, path)))
}

// verifyTree computes the tree from the entry bundles, and compares its root and every tile.
func verifyTree(directory string) {
	tree := open(must(os.ReadFile(filepath.Join(directory, "checkpoint"))))
	var stored []tlog.Hash
	reader := tlog.HashReaderFunc(func(indexes []int64) (found []tlog.Hash, _ error) {
		for _, index := range indexes {
			found = append(found, stored[index])
		}
		return found, nil
	})
	tiles, count := tlog.NewTiles(8, 0, tree.N), int64(0)
	compared := 0
	for _, tile := range tiles {
		// Some versions list every width of a partial tile.
		if tile.W < 256 && int64(tile.W) != (tree.N>>(8*tile.L))%256 {
			continue
		}
		if tile.L == 0 {
			for rest := readTile(directory, tlog.Tile{H: 8, L: -1, N: tile.N, W: tile.W}); len(rest) > 0; count++ {
				end := 2 + int(binary.BigEndian.Uint16(rest))
				stored = append(stored, must(tlog.StoredHashes(count, rest[2:end], reader))...)
				rest = rest[end:]
			}
		}
		if !bytes.Equal(must(tlog.ReadTileData(tile, reader)), readTile(directory, tile)) {
			check(fmt.Errorf("tile %d of level %d differs", tile.N, tile.L))
		}
		compared++
	}
	if count != tree.N || must(tlog.TreeHash(count, reader)) != tree.Hash {
		check(fmt.Errorf("the root differs"))
	}
	fmt.Println(count, "leaves,", compared, "tiles")
}

func verifyInclusion(file string) {
	start, checkpoint, _ := strings.Cut(string(must(os.ReadFile(file))), "\n\n")
	lines, tree := strings.Split(start, "\n"), open([]byte(checkpoint))
	var extra struct{ Leaf string }
	check(json.Unmarshal(must(base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra "))), &extra))
	index := must(strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64))
	check(tlog.CheckRecord(hashes(lines[3:]), tree.N, tree.Hash, index, tlog.RecordHash([]byte(extra.Leaf))))
	fmt.Println("leaf", index, "of", tree.N)
}

func main() {
	switch os.Args[2] {
	case "tree":
		verifyTree(os.Args[3])
	case "inclusion":
		verifyInclusion(os.Args[3])
	case "consistency":
		earlier, later := open(must(os.ReadFile(os.Args[3]))), open(must(os.ReadFile(os.Args[4])))
		check(tlog.CheckTree(hashes(os.Args[5:]), later.N, later.Hash, earlier.N, earlier.Hash))
		fmt.Println(later.N, "extends", earlier.N)
	default:
		check(fmt.Errorf("unknown command %s", os.Args[2]))
	}
}
