using System.Text;
using System.Text.RegularExpressions;
using Massif.Query;

namespace Massif.Benchmarks;

/// <summary>Regular expressions on one processor: usual ones beside .NET's engine, and the worst case of hostile ones.</summary>
internal static class PatternBenchmark
{
    public const string Name = "patterns";

    // A hostile text is long enough to keep every path of these expressions alive.
    private const int Lines = 1_000, HostileChars = 2_048;

    private static readonly string[] Usual =
    [
        @"Failed password for (invalid user )?\S+ from \d+(\.\d+){3}",
        @"(?i)union\s+(all\s+)?select",
        @"(?i)\.(php|aspx?|jsp)\?.*=",
        @"\b[0-9a-f]{32}\b",
        @"^<\d+>.* sudo",
        @"DPT=(22|23|445|3389) ",
        @"[A-Za-z0-9+/]{40,}={0,2}",
    ];

    private static readonly (string Name, string Expression)[] Hostile =
    [
        ("many states", "a.{20}[cd]"),
        ("long repetition", ".*a.{300}[cd]|[ef]"),
        ("nested repetition", "(.*a.{30}){30}[cd]"),
        ("most branches", "a.{20}(?:.|){9000}[cd]"),
        ("most characters", $"(?:a.{{20}}[cd]|{DifferentCharacters(970)}){{10}}"),
    ];

    /// <summary>Measures them.</summary>
    /// <exception cref="BenchException">The two engines find different lines.</exception>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: {Usual.Length} usual and {Hostile.Length} hostile regular expressions on one processor");
        var hostile = Hostile.SelectMany(one => MeasureHostile(run, one.Name, one.Expression, cancel));
        return Task.FromResult<IReadOnlyList<BenchRow>>([MeasureUsual(run, cancel), .. hostile]);
    }

    private static BenchRow MeasureUsual(BenchRun run, CancellationToken cancel)
    {
        var buffer = new byte[Lines * VariedLines.LineBytesMax];
        new VariedLines(seed: 1).Write(buffer, Lines);
        var lines = Encoding.UTF8.GetString(buffer).TrimEnd('\0', '\n').Split('\n');
        var patterns = Array.ConvertAll(Usual, Compile);
        var regexes = Array.ConvertAll(Usual, text => new Regex(text, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant));
        if (CountOwn() != CountDotNet()) throw new BenchException("the two engines for regular expressions find different lines");

        var megabytes = (double)lines.Sum(line => line.Length) * Usual.Length / 1e6;
        var own = megabytes / Measurement.CpuSecondsOf(run, () => CountOwn(), cancel);
        var dotNet = megabytes / Measurement.CpuSecondsOf(run, () => CountDotNet(), cancel);
        return BenchRow.OfRate($"{Name}: usual expressions", own, "MB/s", dotNet, ".NET without backtracking");

        int CountOwn() => patterns.Sum(pattern => lines.Count(line => pattern.IsMatch(line)));

        int CountDotNet() => regexes.Sum(regex => lines.Count(regex.IsMatch));
    }

    private static BenchRow[] MeasureHostile(BenchRun run, string name, string expression, CancellationToken cancel)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var pattern = Compile(expression);
        var compiledMebibytes = (GC.GetAllocatedBytesForCurrentThread() - before) / (1024.0 * 1024);

        // Each text is new, so that the cache cannot learn it.
        var random = new Random(1);
        var text = new char[HostileChars];
        var seconds = Measurement.CpuSecondsOf(run, MatchNewText, cancel);
        var nanoseconds = seconds * 1e9 / HostileChars;
        return
        [
            BenchRow.OfRate($"{Name}: {name}, for each character", nanoseconds, "ns"),
            BenchRow.OfRate($"{Name}: {name}, for each step", nanoseconds / pattern.StepsPerChar, "ns"),
            BenchRow.OfRate($"{Name}: {name}, allocated to compile", compiledMebibytes, "MiB"),
        ];

        void MatchNewText()
        {
            random.GetItems("ab", text.AsSpan());
            if (pattern.IsMatch(text)) throw new BenchException($"{expression} has matched a text without c or d");
        }
    }

    private static string DifferentCharacters(int count) =>
        string.Concat(Enumerable.Range(0, count).Select(index => (char)(0x4e00 + (2 * index))));

    private static Pattern Compile(string expression) => Pattern.Compile(expression, out var error) ?? throw new BenchException(error);
}
