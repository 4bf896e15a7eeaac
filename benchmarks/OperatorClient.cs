using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>Queries the replicas of a benchmark's domain as its operator.</summary>
internal sealed class OperatorClient : IDisposable
{
    private static readonly TimeSpan CalmTimeout = TimeSpan.FromMinutes(2);

    private readonly X509Certificate2 _certificate;

    /// <summary>Reads the operator's certificate.</summary>
    public OperatorClient(BenchDomain domain)
    {
        _certificate = X509Certificate2.CreateFromPemFile(domain.OperatorFile("cert.pem"), domain.OperatorFile("key.pem"));
        Voting = new(ClientOptions.For(domain.Domain, _certificate, DomainTenant.DefaultName));
    }

    /// <summary>Gets the client.</summary>
    public VotingClient Voting { get; }

    /// <summary>Waits until the only edge is calm and reaches all cores through one relay, and returns that relay.</summary>
    /// <exception cref="BenchException">That did not happen within two minutes.</exception>
    public async Task<string> WaitForCalmAsync(CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < CalmTimeout; await Task.Delay(250, cancel))
        {
            var used = (await Voting.GetPathsAsync(cancel)).Paths.Where(path => path.Path.InUse).ToList();
            if (used.TrueForAll(path => !path.IsStale && !path.Path.Paranoid)
                && used.Select(path => path.Path.Via).Distinct().ToList() is [{ } relay]) return relay;
        }

        throw new BenchException($"the edge did not settle on one relay within {CalmTimeout.TotalSeconds} s");
    }

    /// <inheritdoc />
    public void Dispose()
    {
        Voting.Dispose();
        _certificate.Dispose();
    }
}
