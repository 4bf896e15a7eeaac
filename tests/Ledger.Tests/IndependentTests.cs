using System.Buffers.Binary;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using NSec.Cryptography;

namespace Massif.Ledger.Tests;

/// <summary>Verifies what the library writes with implementations by others.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class IndependentTests : IDisposable
{
    private readonly LedgerDomain _domain = new();
    private readonly TestCopy _copy = new();

    public void Dispose() => _copy.Dispose();

    [ToolFact("go")]
    public async Task The_Go_checksum_database_library_verifies_checkpoints_tiles_and_proofs()
    {
        var source = Path.Combine(AppContext.BaseDirectory, "Independent", "verify.go");
        Assert.Equal((0, ""), await RunAsync("go", "build", "-o", "verify", source));
        var ledger = new TestLedger();
        for (var index = 0; index < 70_000; index++) ledger.Add(LeafKind.Fault, index % 256 is 0 or 111 or 255 ? [1] : null);
        await _copy.FillAsync(ledger);
        var checkpoint = _domain.Sign(ledger.Tree.Head, "core1", "core2");
        Write("log/checkpoint", checkpoint);
        Assert.Equal((0, "70000 leaves, 277 tiles"), await VerifyAsync("tree", "log"));

        foreach (var index in new[] { 0, 255, 256, 65_535, 65_536, 69_999 })
        {
            var proof = await ledger.ProveAsync(index, checkpoint);
            Assert.Equal((0, $"leaf {index} of 70000"), await VerifyAsync("inclusion", Write("proof", proof)));
            var changed = proof with { Path = [default, .. proof.Path.Skip(1)] };
            Assert.Equal((1, "rejected: invalid transparency proof"), await VerifyAsync("inclusion", Write("proof", changed)));
        }

        foreach (var size in new[] { 1, 255, 256, 1_000, 65_536, 69_999 })
        {
            var head = new TreeHead(LedgerDomain.Origin, size, await ledger.Tree.HashAsync(new(0, size), default));
            var path = (await ledger.Tree.PathAsync(Merkle.ConsistencyRanges(size, 70_000), default)).Select(Base64Text.Of).ToList();
            string[] start = ["consistency", Write("earlier", _domain.Sign(head, "core1")), "log/checkpoint"];
            Assert.Equal((0, $"70000 extends {size}"), await VerifyAsync([.. start, .. path]));
            path[^1] = Base64Text.Of(default);
            Assert.Equal((1, "rejected: invalid transparency proof"), await VerifyAsync([.. start, .. path]));
        }

        _copy.Flip("log/tile/entries/200", 5);
        Assert.Equal((1, "rejected: tile 200 of level 0 differs"), await VerifyAsync("tree", "log"));
        Write("log/checkpoint", checkpoint with { Head = checkpoint.Head with { Size = 69_999 } });
        Assert.StartsWith("rejected: invalid signature", (await VerifyAsync("tree", "log")).Output, StringComparison.Ordinal);
    }

    [ToolFact("go")]
    public async Task The_verifier_of_the_specification_agrees_on_the_vectors_and_reads_an_event_of_a_large_batch()
    {
        Assert.Equal((0, ""), await RunAsync("go", "build", "-o", "verify", Path.Combine(VectorTests.Folder, "verify.go")));
        var (ledger, line) = (new TestLedger { IsStriped = true }, $"line {Guid.NewGuid()}");
        var bytes = TestLedger.Batch(
            [("events", new string('a', 70_000)), .. Enumerable.Range(1, 1_499).Select(number => ("events", $"{line} {number}"))]);
        var seal = ledger.AddSeal(1, bytes);
        var batch = await ledger.ProveEventAsync(seal, 0, bytes, "events", 699, _domain.Sign(ledger.Tree.Head, "core1", "core2"));
        var stated = _domain.State(batch, "core1", "core2", "core3", "core4");
        Assert.InRange($"{stated}".Length, 0, 4_000);

        var (cores, read) = (Path.Combine(VectorTests.Folder, "cores.policy"), VectorTests.ResultOf("edge1/7/1/699", $"{line} 699"));
        var rows = VectorTests.Rows().Append((Write("batch", batch), cores, read)).Append((Write("stated", stated), cores, read));
        foreach (var (proof, policy, expected) in rows)
        {
            var (code, output) = await RunAsync(_copy.Files.PathOf("verify"), proof, policy);
            Assert.Equal((proof, expected), (proof, code == 0 ? JsonNode.Parse(output)!.ToJsonString() : output.Split(':')[0]));
        }
    }

    [ToolFact("openssl")]
    public async Task OpenSSL_verifies_a_log_signature_and_a_cosignature()
    {
        var parts = _domain.Sign(TestLedger.Of(3).Tree.Head, "core1").ToString().Split("\n\n");
        var (text, lines, key) = (parts[0] + "\n", parts[1].Split('\n'), _domain.LogKeyOf("core1").Key);
        _copy.Files.Write("key.pem", key.Export(KeyBlobFormat.PkixPublicKeyText));
        var (signature, cosignature) = (ValueOf(lines[0], "massif/test/1", 1), ValueOf(lines[1], "massif/test/core1", 4));
        Assert.Equal(1_795_177_800, BinaryPrimitives.ReadInt64BigEndian(cosignature));
        foreach (var (message, value) in new[] { (text, signature), ($"cosignature/v1\ntime 1795177800\n{text}", cosignature[8..]) })
        {
            _copy.Files.Write("signature", value);
            string[] verify = ["pkeyutl", "-verify", "-pubin", "-inkey", "key.pem", "-rawin", "-sigfile", "signature", "-in"];
            Assert.Equal((0, "Signature Verified Successfully"), await RunAsync("openssl", [.. verify, Write("message", message)]));
            Assert.Equal(1, (await RunAsync("openssl", [.. verify, Write("message", message + "\n")])).Code);
        }

        byte[] ValueOf(string line, string name, byte type)
        {
            Assert.StartsWith($"\u2014 {name} ", line, StringComparison.Ordinal);
            var bytes = Convert.FromBase64String(line.Split(' ')[2]);
            var id = SHA256.HashData([.. Encoding.ASCII.GetBytes($"{name}\n"), type, .. key.Export(KeyBlobFormat.RawPublicKey)]);
            Assert.Equal(id[..4], bytes[..4]);
            return bytes[4..];
        }
    }

    private string Write(string name, object text)
    {
        File.WriteAllText(_copy.Files.PathOf(name), text.ToString());
        return name;
    }

    private Task<(int Code, string Output)> VerifyAsync(params string[] arguments) =>
        RunAsync(_copy.Files.PathOf("verify"), [_domain.LogKeyOf("core1").ToString(), .. arguments]);

    private async Task<(int Code, string Output)> RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = _copy.Directory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["GO111MODULE"] = "off",
                ["GOPATH"] = "/usr/share/gocode",
                ["GOCACHE"] = _copy.Files.PathOf("cache"),
                ["GOFLAGS"] = "",
                ["GOPROXY"] = "off",
            },
        })!;
        var output = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return (process.ExitCode, string.Concat(output).Trim());
    }
}
