using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Massif.Benchmarks;

/// <summary>Notes when nftables begins to block an address, in a table of its own that the edge of the benchmark fills.</summary>
/// <remarks>
/// It asks again and again, because <c>nft monitor</c> loses the set when the edge writes the table once more. Each question takes CPU time
/// from the nodes, so it asks only for the address that is next. One that is blocked before its turn counts as blocked later.
/// </remarks>
internal sealed partial class BlockWatch : IDisposable
{
    private const string Nft = "/usr/sbin/nft";
    private const string Table = "massif_bench";
    private static readonly TimeSpan AskEvery = TimeSpan.FromMilliseconds(5);

    private readonly ConcurrentDictionary<string, long?> _blockedAt = new();
    private readonly ConcurrentQueue<string> _expected = new();
    private readonly Process _nft;
    private readonly Timer _timer;
    private bool _isOver;

    private BlockWatch(Process nft)
    {
        _nft = nft;
        _nft.OutputDataReceived += (_, line) => Note(line.Data);
        _nft.BeginOutputReadLine();
        _nft.BeginErrorReadLine(); // It says there what is not blocked yet.
        _timer = new(_ => Ask(), null, AskEvery, AskEvery);
    }

    /// <summary>Gets the settings of the edge: the section <c>commands</c> also fills the table.</summary>
    public static string EdgeText => $"    nftables:\n      table: {Table}\n";

    /// <summary>Returns a watch; null without nft or without the right to use it.</summary>
    public static BlockWatch? Begin() => File.Exists(Nft) && Run("list", "tables") == 0 ? new(Start("--interactive")) : null;

    /// <summary>Begins to look for an address. What is looked for late counts as blocked late, so begin before the block.</summary>
    public void Expect(string address) => _expected.Enqueue(address);

    /// <summary>Returns when an address was blocked, as <see cref="Stopwatch"/> counts; null if it is not.</summary>
    public long? BlockedAt(string address) => _blockedAt.GetValueOrDefault(address);

    /// <inheritdoc />
    public void Dispose()
    {
        lock (_timer) _isOver = true;
        _timer.Dispose();
        _nft.Kill();
        _nft.WaitForExit();
        _nft.Dispose();
        Run("delete", "table", "inet", Table);
    }

    private static int Run(params string[] arguments)
    {
        using var process = Start(arguments);
        process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode;
    }

    private static Process Start(params string[] arguments) => Process.Start(new ProcessStartInfo(Nft, arguments)
    {
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    })!;

    private void Ask()
    {
        lock (_timer)
        {
            if (_isOver || !_expected.TryPeek(out var address)) return;
            _nft.StandardInput.WriteLine($"get element inet {Table} ipv4 {{ {address} }}");
            _nft.StandardInput.Flush();
        }
    }

    private void Note(string? line)
    {
        if (line is null || Element().Match(line) is not { Success: true } found) return;
        if (!_blockedAt.TryAdd(found.Groups[1].Value, Stopwatch.GetTimestamp())) return;
        _expected.TryDequeue(out _);
        ThreadPool.QueueUserWorkItem(_ => Ask()); // Not on this thread: nft reads no question while its answers are not read.
    }

    [GeneratedRegex(@"elements = \{ (\d+\.\d+\.\d+\.\d+)")]
    private static partial Regex Element();
}
