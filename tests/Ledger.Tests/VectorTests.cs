using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Events;

namespace Massif.Ledger.Tests;

/// <summary>The test vectors of docs/reference/proof-format.md. MASSIF_REWRITE=1 writes them.</summary>
public sealed class VectorTests
{
    internal const string Invalid = "invalid";

    internal static readonly string Folder = Path.GetFullPath("../../../../../docs/reference/proof-vectors", AppContext.BaseDirectory);

    private static readonly LedgerDomain Ours = new();

    [Fact]
    public async Task The_vectors_are_what_the_library_writes_and_have_the_listed_results()
    {
        foreach (var (name, text) in await MakeAsync())
        {
            if (Environment.GetEnvironmentVariable("MASSIF_REWRITE") == "1") await File.WriteAllTextAsync(Path.Combine(Folder, name), text);
            Assert.Equal(text, await File.ReadAllTextAsync(Path.Combine(Folder, name)));
        }

        Assert.All(Rows(), row => Assert.Equal(row.Result, Verify(row.Proof, row.Policy)));
    }

    internal static IEnumerable<(string Proof, string Policy, string Result)> Rows() =>
        File.ReadAllLines(Path.Combine(Folder, "vectors.tsv")).Select(line => line.Split('\t'))
            .Select(row => (Path.Combine(Folder, row[0]), Path.Combine(Folder, row[1]), row[2]));

    internal static string ResultOf(string? id, string? original, string? created = null, long time = TestLedger.Time) =>
        JsonSerializer.Serialize(new { created = created ?? Rfc3339.ToString(time), id, ordered = Rfc3339.ToString(time), original });

    private static string ResultOf(ProvenEntry entry) => JsonSerializer.Serialize(
        new { body = Encoding.UTF8.GetString(entry.Content.Span), kind = entry.Kind, ordered = Rfc3339.ToString(entry.Time) });

    private static string Verify(string proof, string policy)
    {
        try
        {
            var entry = ProofVerifier.Verify(Proof.Parse(File.ReadAllText(proof)), Policy.Parse(File.ReadAllText(policy)));
            return entry.Kind == LeafKind.Event && JsonNode.Parse(entry.Content.Span) is { } json
                ? ResultOf(entry.Id, (string?)json["event.original"], (string?)json["event.created"], entry.Time)
                : ResultOf(entry);
        }
        catch (FormatException)
        {
            return Invalid;
        }
    }

    private static async Task<Dictionary<string, string>> MakeAsync()
    {
        const string Line = "Failed password for zo\u00eb from 203.0.113.9";
        var mixed = TestLedger.Batch(("payments", "secret"), ("events", "first"), ("events", Line));
        var (whole, ledger) = (TestLedger.Batch(("events", new string('a', 900)), ("events", Line)), TestLedger.Of(3));
        var seal = ledger.AddSeal(20, whole, mixed, whole);
        ledger.IsStriped = true;
        ledger.AddSeal(23, whole);
        var signed = Ours.Sign(ledger.Tree.Head, "core1", "core2", "core3", "holder1");
        var holder = DomainPolicy.HoldersOf(Ours.Description)[0];
        var files = new Dictionary<string, string>
        {
            ["vectors.tsv"] = "",
            ["cores.policy"] = DomainPolicy.TextOf(Ours.Description, LedgerDomain.Origin),
            ["holder.policy"] = DomainPolicy.TextOf(Ours.Description, LedgerDomain.Origin, [holder], []),
        };
        var (alarm, batch) = (await ledger.ProveAsync(1, signed), await ledger.ProveEventAsync(seal, 1, mixed, "events", 2, signed));
        var (stated, result) = (Ours.State(batch, "core1", "core2"), ResultOf("edge1/7/21/2", Line));
        var data = stated.Data;

        Add("alarm", alarm, ResultOf(new(LeafKind.Alarm, "default", TestLedger.Time + 1, ledger.Bodies[1].Data)));
        Add("batch", batch, result, "holder");
        Add("batch-striped", await ledger.ProveEventAsync(seal + 1, 0, whole, "events", 1, signed), ResultOf("edge1/7/23/1", Line));
        Add("statement", stated, result);
        Add("reordered", WithLines(4, 2, 0, 3, 1), result);
        Add("cosignature-missing", WithLines(0, 1, 3), result);
        Add("statement", stated, Invalid, "holder");
        Add("one-core-twice", WithLines(0, 1, 1), Invalid);
        Add("wrong-index", stated with { Index = seal - 1 }, Invalid);
        Add("statement-of-one-core", Ours.State(batch, "core1", "core1"), Invalid);
        Forge("statement-changed", stated, data with { Body = Changed(data.Body) });
        Forge("statement-other-event", stated, Ours.Sign(data with { Sealed = data.Sealed! with { Event = 1 } }, "core1", "core2"));
        Forge("statement-not-sealed", stated, data with { Sealed = data.Sealed! with { Index = 0 } });
        Forge("batch-changed", batch, batch.Data with { Body = Changed(batch.Data.Body) });
        Forge("batch-other-channel", batch, batch.Data with { Sealed = data.Sealed! with { Event = 0 } });
        Forge("long-salt", alarm, alarm.Data with { Salt = ledger.Bodies[1].Salted[..17], Body = alarm.Data.Body[1..] });
        return files;

        static byte[] Changed(ReadOnlyMemory<byte> body) =>
            Encoding.Latin1.GetBytes(Encoding.Latin1.GetString(body.Span).Replace("113.9", "113.8", StringComparison.Ordinal));

        Proof WithLines(params int[] kept) => stated with { Checkpoint = new(signed.Head, [.. kept.Select(at => signed.Signatures[at])]) };

        void Forge(string name, Proof proof, ProofData forged) => Add(name, (proof with { Data = forged }).WithChecksum(), Invalid);

        void Add(string name, Proof proof, string expected, string policy = "cores")
        {
            files[$"{name}.tlog-proof"] = $"{proof}";
            files["vectors.tsv"] += $"{name}.tlog-proof\t{policy}.policy\t{expected}\n";
        }
    }
}
