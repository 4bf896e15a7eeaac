using System.Security.Cryptography.X509Certificates;
using Massif.Domain;

namespace Massif.Client;

/// <summary>Keeps the description of a domain current, even if all cores that it names have been renewed. Thread-safe.</summary>
/// <remarks>
/// A client from <see cref="Connect"/> accepts the new key of a renewed core by itself. It keeps its list of cores and its open
/// connections, so replace a long-lived one when <see cref="WaitForChangeAsync"/> returns.
/// </remarks>
/// <param name="known">The newest description that the caller trusts.</param>
/// <param name="certificate">The caller's certificate with its key.</param>
public sealed class DomainFollower(DomainDescription known, X509Certificate2 certificate)
{
    private const int UnsavedMax = 1_024;
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly List<ChainStep> _unsaved = [];
    private volatile DomainDescription _current = known;
    private volatile SignedText? _signed;
    private Task _lookup = Task.CompletedTask;
    private long _nextLookup;

    /// <summary>Gets the newest verified description.</summary>
    public DomainDescription Current => _current;

    /// <summary>Gets the signed text of <see cref="Current"/>; null while that is the initial description.</summary>
    public SignedText? CurrentText => _signed;

    /// <summary>Gets the options of a client for the current cores.</summary>
    public ClientOptions Options => ClientOptions.For(_current, certificate, DomainTenant.DefaultName) with { Follower = this };

    /// <summary>Gets the callback that stores new descriptions, oldest first. After an I/O error, the next call repeats them.</summary>
    public Action<IReadOnlyList<ChainStep>>? Remember { get; init; }

    /// <summary>Gets the callback that stores a <see cref="TenantCopy"/>.</summary>
    public Action<DomainDescription>? RememberCopy { get; init; }

    /// <summary>Creates a client for the current cores. The caller disposes of it.</summary>
    public VotingClient Connect() => new(Options);

    /// <summary>Fetches and verifies all later descriptions. Returns false if there are none, or too few cores respond.</summary>
    public async Task<bool> CatchUpAsync(CancellationToken cancel)
    {
        var first = _current;
        while (true)
        {
            var present = _current;
            var pages = await ChainClient.FetchAsync(present, Options, cancel);
            if (DescriptionChain.Follow(present, pages) is [_, ..] steps) Advance(present, steps);
            else if (pages.Count <= present.Quorums.Faults && await ChainClient.FetchCopyAsync(present, Options, cancel) is { } copy)
                Advance(present, copy);
            else return _current.Epoch > first.Epoch;
        }
    }

    /// <summary>Polls the cores until the domain has left an epoch, and returns the current description.</summary>
    public async Task<DomainDescription> WaitForChangeAsync(uint epoch, CancellationToken cancel)
    {
        while (_current is var present && present.Epoch <= epoch)
        {
            using var client = new VotingClient(ClientOptions.For(present, certificate, DomainTenant.DefaultName));
            while (_current == present && (await ChainClient.IsCurrentAsync(client, present, cancel) || !await CatchUpAsync(cancel)))
                await Task.Delay(Poll, cancel);
        }

        return _current;
    }

    /// <summary>Catches up because a core has shown an unknown key. Connections share a lookup, at most one per second.</summary>
    internal Task LookUpKeysAsync(CancellationToken cancel)
    {
        lock (_lock)
        {
            if (_lookup.IsCompleted && Environment.TickCount64 >= _nextLookup)
            {
                _nextLookup = Environment.TickCount64 + (long)Poll.TotalMilliseconds;
                _lookup = Task.Run(() => CatchUpAsync(CancellationToken.None), CancellationToken.None);
            }

            return _lookup.WaitAsync(cancel);
        }
    }

    private void Advance(DomainDescription from, IReadOnlyList<ChainStep> steps)
    {
        lock (_lock)
        {
            if (_current != from) return; // A concurrent call was faster.
            Save(steps);
            (_signed, _current) = (steps[^1].Text, steps[^1].Domain);
        }
    }

    private void Advance(DomainDescription from, DomainDescription copy)
    {
        lock (_lock)
        {
            if (_current != from) return;
            (_signed, _current) = (null, copy);
            RememberCopy?.Invoke(copy);
        }
    }

    // The stored chain may end early, because the next process catches up again, but it must not have a hole.
    private void Save(IReadOnlyList<ChainStep> steps)
    {
        if (_unsaved.Count >= UnsavedMax) return;
        _unsaved.AddRange(steps);
        try
        {
            Remember?.Invoke([.. _unsaved]);
            _unsaved.Clear();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Retried with the next change.
        }
    }
}
