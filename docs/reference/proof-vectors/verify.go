// Verify checks a proof as ../proof-format.md specifies, and prints what it establishes as JSON. The policy is trusted to be well-formed.
//
//	go run verify.go PROOF POLICY
package main

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/bits"
	"os"
	"strconv"
	"strings"
	"time"
)

type extra struct {
	Leaf       string
	Salt, Body []byte
	Statement  []string
	Sealed     *struct {
		Item, Channel string
		Index, Event  int
		Path          []string
	}
}

func require(condition bool, reason string) {
	if !condition {
		panic(reason)
	}
}

func must[T any](value T, err error) T {
	require(err == nil, fmt.Sprint(err))
	return value
}

func decode(text string) []byte { return must(base64.StdEncoding.Strict().DecodeString(text)) }
func encode(data []byte) string { return base64.StdEncoding.EncodeToString(data) }
func number(text string) int    { return must(strconv.Atoi(text)) }
func u16(b []byte, at int) int  { return int(binary.LittleEndian.Uint16(b[at:])) }
func u32(b []byte, at int) int  { return int(binary.LittleEndian.Uint32(b[at:])) }

func hash(parts ...[]byte) []byte {
	sum := sha256.Sum256(bytes.Join(parts, nil))
	return sum[:]
}

func root(leaf string, index, size int, path []string) []byte {
	require(0 <= index && index < size && (size == 1) == (len(path) == 0), "a path does not fit its tree")
	if size == 1 {
		return hash([]byte{0}, []byte(leaf))
	}
	left, below, sibling := 1<<(bits.Len(uint(size-1))-1), path[:len(path)-1], decode(path[len(path)-1])
	require(len(sibling) == sha256.Size, "a hash has the wrong length")
	if index < left {
		return hash([]byte{1}, root(leaf, index, left, below), sibling)
	}
	return hash([]byte{1}, sibling, root(leaf, index-left, size-left, below))
}

func hasSigned(key string, kind byte, text string, lines []string) (found bool) {
	parts := strings.SplitN(key, "+", 3)
	public := decode(parts[2])
	for _, line := range lines {
		words := strings.Split(line, " ")
		require(len(words) == 3 && words[0] == "\u2014", "a signature line is malformed")
		value := decode(words[2])
		if public[0] != kind || words[1] != parts[0] || hex.EncodeToString(value[:4]) != parts[1] {
			continue
		}
		message, signature := text, value[4:]
		if kind == 4 {
			message, signature = fmt.Sprintf("cosignature/v1\ntime %d\n%s", binary.BigEndian.Uint64(signature), text), signature[8:]
		}
		require(ed25519.Verify(public[1:], []byte(message), signature), "a signature is invalid")
		found = true
	}
	return found
}

func satisfies(policy, origin, text string, lines []string) bool {
	met, logged, quorum := map[string]bool{"none": true}, false, false
	for _, line := range strings.Split(policy, "\n") {
		switch words := strings.Fields(line); append(words, "")[0] {
		case "log":
			logged = strings.HasPrefix(words[1], origin+"+") && hasSigned(words[1], 1, text, lines) || logged
		case "witness":
			met[words[1]] = hasSigned(words[2], 4, text, lines)
		case "group":
			needed, isWord := map[string]int{"any": 1, "all": len(words[3:])}[words[2]]
			if !isWord {
				needed = number(words[2])
			}
			for _, member := range words[3:] {
				if met[member] {
					needed--
				}
			}
			met[words[1]] = needed <= 0
		case "quorum":
			quorum = met[words[1]]
		}
	}
	return logged && quorum
}

// findRow checks the body against the item's digest, and returns the batch and row of the event.
func findRow(data extra, item []string) (found []byte, row int) {
	hashed := [][]byte{data.Salt}
	for rest := data.Body; len(rest) > 0; {
		length, count := u32(rest, 0), u16(rest, 4)
		head, batch := rest[:6+2*count], rest[6+2*count:][:length]
		rest, hashed = rest[len(head)+length:], append(hashed, head)
		if count == 0 {
			found, row = batch, data.Sealed.Event
		}
		for i := 0; i < count; i++ {
			if u16(head, 6+2*i) == data.Sealed.Event {
				found, row = batch, i
			}
		}
		for i, stripe := 0, length/512*64; i < 8 && item[4] == "striped"; i++ {
			hashed, batch = append(hashed, hash(batch[:stripe])), batch[stripe:]
		}
		hashed = append(hashed, batch)
	}
	for _, word := range item[4:] {
		if strings.HasPrefix(word, data.Sealed.Channel+":") && strings.HasSuffix(word, ":"+encode(hash(hashed...))) {
			require(found != nil && found[0] == 3 && 0 <= row && row < u16(found, 2), "the batch has no such event")
			return found, row
		}
	}
	panic("the batch is not the sealed one")
}

func readRow(batch []byte, row int) (line, created string) {
	rows, columns, at, length := u16(batch, 2), 16+136*u16(batch, 8), u32(batch, 12), 0
	for i := 0; i <= row; i++ {
		at += length
		length = u16(batch, 16+136*u16(batch, columns+2*i)+26)<<16 | u16(batch, columns+2*rows+2*i)
	}
	nanoseconds := int64(binary.LittleEndian.Uint64(batch[columns+4*rows+8*row:]))
	return string(batch[at : at+length]), time.Unix(0, nanoseconds).UTC().Format("2006-01-02T15:04:05.000000000Z")
}

func readJSON(body []byte, ordered string) map[string]any {
	var all map[string]any
	require(json.Unmarshal(body, &all) == nil, "the event is not JSON")
	return map[string]any{"ordered": ordered, "id": all["event.id"], "created": all["event.created"], "original": all["event.original"]}
}

// withTenant adds the tenant that a word of a leaf or an item names. The default tenant has no such word.
func withTenant(facts map[string]any, words []string) map[string]any {
	for _, word := range words {
		if strings.HasPrefix(word, "@") {
			facts["tenant"] = word[1:]
		}
	}
	return facts
}

func verify(proof, policy string) map[string]any {
	sections := strings.Split(strings.TrimRight(proof, "\n"), "\n\n")
	require(len(sections) == 3 && strings.HasPrefix(proof, "c2sp.org/tlog-proof@v1\nextra "), "it is not a proof")
	lines, head := strings.Split(sections[0], "\n"), strings.Split(sections[1], "\n")
	var data extra
	require(json.Unmarshal(decode(lines[1][len("extra "):]), &data) == nil, "the extra line is malformed")
	require(satisfies(policy, head[0], sections[1]+"\n", strings.Split(sections[2], "\n")), "the checkpoint lacks signatures")
	index := number(strings.TrimPrefix(lines[2], "index "))
	require(encode(root(data.Leaf, index, number(head[1]), lines[3:])) == head[2], "the leaf is not in the tree")
	leaf, sealed, isStated := strings.Fields(data.Leaf), data.Sealed, data.Statement != nil
	require(isStated && sealed != nil && len(data.Salt) == 0 || !isStated && len(data.Salt) == 16, "the salt does not fit the form")
	if sealed == nil {
		require(encode(hash(data.Salt, data.Body)) == leaf[len(leaf)-1], "the leaf commits to another body")
		if leaf[0] == "event" {
			return withTenant(readJSON(data.Body, leaf[1]), leaf)
		}
		return withTenant(map[string]any{"ordered": leaf[1], "kind": leaf[0], "body": string(data.Body)}, leaf)
	}

	require(leaf[0] == "seal" || leaf[0] == "redact", "the leaf is no seal")
	require(encode(root(sealed.Item, sealed.Index, number(leaf[4]), sealed.Path)) == leaf[5], "the item is not sealed")
	item := strings.Fields(sealed.Item)
	id := fmt.Sprintf("%s/%d", item[2], sealed.Event)
	if !isStated {
		line, created := readRow(findRow(data, item))
		return withTenant(map[string]any{"ordered": item[1], "id": id, "created": created, "original": line}, item)
	}
	text := fmt.Sprintf("massif-event/v1\norigin %s\n%s%s\n%s %d\n%s\n",
		head[0], data.Leaf, sealed.Item, sealed.Channel, sealed.Event, encode(hash(data.Body)))
	require(satisfies(policy, head[0], text, data.Statement), "the statement lacks signatures")
	event := readJSON(data.Body, item[1])
	require(event["id"] == id, "the statement is of another event")
	return withTenant(event, item)
}

func main() {
	defer func() { // Malformed input ends here too, as an index that is out of range.
		if reason := recover(); reason != nil {
			fmt.Fprintln(os.Stderr, "invalid:", reason)
			os.Exit(1)
		}
	}()
	require(len(os.Args) == 3, "usage: verify PROOF POLICY")
	proof := strings.ReplaceAll(string(must(os.ReadFile(os.Args[1]))), "\r\n", "\n")
	fmt.Println(string(must(json.Marshal(verify(proof, string(must(os.ReadFile(os.Args[2]))))))))
}
