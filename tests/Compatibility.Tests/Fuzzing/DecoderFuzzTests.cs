using System.Diagnostics;
using System.Numerics;
using System.Text;
using Massif.Compatibility.Tests.Hostile;
using Xunit.Abstractions;

namespace Massif.Compatibility.Tests.Fuzzing;

/// <summary>Mutates inputs and keeps those that reach new branches, as AFL does. No decoder may throw or allocate without bound.</summary>
[Trait(Tier.Name, Tier.Deep)]
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class DecoderFuzzTests(InstrumentedCode code, ITestOutputHelper output) : IClassFixture<InstrumentedCode>
{
    private const int MaxInputBytes = 16 * 1024;

    /// <summary>Enough to reach a new branch in every target, however small the budget and busy the machine.</summary>
    private const int MinMutations = 2_000;

    private static readonly string[] TextTargets = ["decisions", "queries", "proofs"];

    private readonly byte[] _seen = new byte[InstrumentedCode.Branches.Length]; // A bit for each magnitude of a branch's count.
    private readonly List<FuzzInput> _corpus = [];

    public static TheoryData<string> Targets => [.. Decoders.Targets];

    private int Branches => _seen.Count(bits => bits != 0);

    [Theory]
    [MemberData(nameof(Targets))]
    public void No_input_harms_a_decoder(string target)
    {
        var clock = Stopwatch.StartNew();
        var files = new FuzzFiles(target);
        var decoders = code.DecodersOf(target);
        var stored = files.ReadCorpus().Where(input => (uint)input.Decoder < decoders.Length);
        using var running = files.OpenRunning();

        foreach (var seed in files.ReadFailures().Concat(Seeds.Of(target)))
            for (var decoder = 0; decoder < decoders.Length; decoder++) Try(new(decoder, seed));
        var seeds = _corpus.Count;
        output.WriteLine($"{seeds} seeds reach {Branches} branches.");

        foreach (var input in stored) Try(input);
        output.WriteLine($"With the stored corpus, {_corpus.Count} inputs reach {Branches}.");

        var random = new Random();
        var texts = TextTargets.Contains(target) ? new HostileText(random, MaxInputBytes / 2) : null;
        var budget = Budget.Decoders / Decoders.Targets.Count;
        var mutations = 0;
        for (; mutations < MinMutations || clock.Elapsed < budget; mutations++) Try(Mutate(random, texts));

        files.WriteCorpus(_corpus.Skip(seeds));
        output.WriteLine($"After {mutations} mutations, {_corpus.Count} inputs reach {Branches}.");
        Assert.True(_corpus.Count > seeds, "No mutation reached a new branch, so the instrumentation does not work.");

        void Try(FuzzInput input)
        {
            if (input.Bytes.Length > MaxInputBytes) return;
            RandomAccess.Write(running, FuzzFiles.Encode(input), 0);
            SharpFuzz.Common.Trace.PrevLocation = 0;
            if (Record.Exception(() => Decoders.AssertHarmless(decoders[input.Decoder], input.Bytes)) is { } error)
            {
                Assert.Fail($"Decoder {input.Decoder} fails on an input, which is kept in {files.KeepFailure(input.Bytes)}: {error}\n"
                    + "Replay: ./massif test FailingInputTests");
            }

            if (HasReachedNewBranch()) _corpus.Add(input);
        }
    }

    private FuzzInput Mutate(Random random, HostileText? texts)
    {
        var input = random.Pick(_corpus);
        var other = random.Pick(_corpus).Bytes;
        if (texts is null || random.Next(2) == 0) return input with { Bytes = random.Damage(input.Bytes, other) };
        var text = texts.Mutate(Encoding.UTF8.GetString(input.Bytes), Encoding.UTF8.GetString(other));
        return input with { Bytes = Encoding.UTF8.GetBytes(text) };
    }

    private bool HasReachedNewBranch()
    {
        var counts = InstrumentedCode.Branches.AsSpan();
        var isNew = false;
        for (var at = 0; counts[at..].IndexOfAnyExcept((byte)0) is >= 0 and var skipped; counts[at] = 0)
        {
            at += skipped;
            var magnitude = (byte)(1 << BitOperations.Log2(counts[at]));
            isNew |= (_seen[at] & magnitude) == 0;
            _seen[at] |= magnitude;
        }

        return isNew;
    }
}
