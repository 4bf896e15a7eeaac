using Massif.Domain;
using Microsoft.Win32.SafeHandles;

namespace Massif.Benchmarks;

/// <summary>An output of a benchmark's domain: the gateway writes all events as ECS JSON to a file, one a line.</summary>
internal sealed class OutputFile : IDisposable
{
    private static readonly TimeSpan DecisionTime = TimeSpan.FromSeconds(60);

    private readonly BenchDomain _domain;
    private readonly bool _packs;
    private readonly byte[] _buffer = new byte[1024 * 1024];
    private readonly Lock _gate = new();
    private SafeFileHandle? _file;
    private long _offset;
    private long _lines;

    private OutputFile(BenchDomain domain, bool packs) => (_domain, _packs) = (domain, packs);

    /// <summary>Defines the output as an operator does, and waits until the replicas have agreed on it.</summary>
    /// <exception cref="BenchException">They did not agree.</exception>
    public static async Task<OutputFile> DefineAsync(BenchDomain domain, bool packs, CancellationToken cancel)
    {
        await DefineAsync(domain, count: 1, packs, cancel);
        return new(domain, packs);
    }

    /// <summary>Defines several such outputs, each with its own file.</summary>
    /// <exception cref="BenchException">The replicas did not agree.</exception>
    public static async Task DefineAsync(BenchDomain domain, int count, bool packs, CancellationToken cancel)
    {
        // A file must not end during the measurement, because only one is read.
        var text = "outputs:\n" + string.Concat(Enumerable.Range(1, count).Select(number => number == 1 ? "" : $"-{number}").Select(
            suffix => $"""
              - name: events{suffix}
                gateway: {domain.Domain.Gateways[0].Id}
                to:
                  kind: file
                  path: {domain.OutputPath}{suffix}
                  rotate_mib: 1048576
                  compress: {(packs ? "zstd" : "none")}

            """));
        if (!OperatorKeys.TryReadSignatureKey(await File.ReadAllTextAsync(domain.OperatorFile("key.pem"), cancel), out var key))
            throw new BenchException("the operator of the benchmark has no signing key");
        using var owned = key;
        var decision = SignedText.Sign(
            domain.Domain, DecisionKind.Outputs, domain.Domain.Operators[0].Id, key, TimeProvider.System.GetUtcNow(), text);
        using var client = new OperatorClient(domain);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(DecisionTime);
        try
        {
            while (await client.Voting.GetOutputsAsync(limit.Token) != decision.Text)
            {
                await client.Voting.DecideAsync(decision.ToBytes(), limit.Token); // A leader may leave it out.
                await Task.Delay(200, limit.Token);
            }
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException("the replicas did not agree on the output");
        }
    }

    /// <summary>Returns how many events the file has: it reads what is new, or for a compressed file asks the gateway.</summary>
    public async Task<double> CountAsync(CancellationToken cancel) => _packs
        ? (await _domain.MetricsAsync(_domain.Domain.Gateways[0].Id, cancel)).Sum("massif_output_records_total")
        : CountLines();

    private long CountLines()
    {
        lock (_gate)
        {
            if (_file is null && !File.Exists(_domain.OutputPath)) return 0;
            _file ??= File.OpenHandle(_domain.OutputPath, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            for (int read; (read = RandomAccess.Read(_file, _buffer, _offset)) > 0; _offset += read)
                _lines += _buffer.AsSpan(0, read).Count((byte)'\n');
            return _lines;
        }
    }

    /// <inheritdoc />
    public void Dispose() => _file?.Dispose();
}
