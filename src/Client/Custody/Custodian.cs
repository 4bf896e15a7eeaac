using System.Security.Cryptography;
using System.Threading.Channels;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Custody;
using Massif.Vault.Sharing;
using Massif.Vault.Signing;

namespace Massif.Client;

/// <summary>Runs a <see cref="CustodianMachine"/> for one epoch: reads the agreed state, stores the secrets, and posts.</summary>
/// <param name="directory">Where it keeps its <see cref="ShareFile"/>. A core and its warden need different ones.</param>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="core">The ID of the core.</param>
/// <param name="keys">The keys of the core or its warden.</param>
/// <param name="client">The cores.</param>
public sealed class Custodian(string directory, DomainDescription domain, string core, NodeKeys keys, VotingClient client)
{
    private static readonly TimeSpan ShortPause = TimeSpan.FromMilliseconds(25), LongPause = TimeSpan.FromSeconds(1);

    private readonly ShareFile _file = new(directory);
    private readonly Poster _poster = new(
        client, domain, domain.Find(core)?.EndToEndKeys == keys.Public ? Claim.NameOfCore(core) : Claim.NameOfWarden(core),
        keys.Signature);

    private readonly Lock _gate = new(); // For the secrets, which a transfer changes on another thread.
    private volatile SharedKey? _key;
    private int _imports;
    private CustodianMachine? _machine;
    private CustodianSecrets? _stored;
    private string? _lastWarning;

    /// <summary>Gets the changes of a core's own replicated state. If null, the cores are polled.</summary>
    public ChannelReader<CustodyState>? Changes { get; init; }

    /// <summary>Gets the log for warnings.</summary>
    public Action<string>? Warn { get; init; }

    /// <summary>Runs until it is canceled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        var (state, pause, done) = (CustodyState.None, LongPause, 0L);
        while (true)
        {
            cancel.ThrowIfCancellationRequested();
            if (await ReadAsync(cancel) is { } latest && latest.Version > state.Version) (state, pause) = (latest, ShortPause);
            _key = state.Key;
            if (Interlocked.Exchange(ref _imports, 0) > 0) done = 0;
            if (state.Version > done && await TryStepAsync(state, cancel)) done = state.Version;
            await WaitAsync(Changes is not null && state.Version == done ? Timeout.InfiniteTimeSpan : pause, cancel);
            pause = pause * 2 < LongPause ? pause * 2 : LongPause;
        }
    }

    /// <summary>Sends or stores its share of the current key for an administrator (S15). Returns no bytes if it does not.</summary>
    /// <exception cref="IOException">The share cannot be stored.</exception>
    public byte[] Transfer(ShareTransfer request)
    {
        if (_key is not { } key || ShareTransfers.Verify(domain, core, request) is not { } value) return [];
        lock (_gate)
        {
            _machine ??= Load();
            if (!request.IsImport)
                return _machine.ShareOf(key) is { } own && SealedBox.IsRecipient(value) ? ShareTransfers.Seal(value, core, own.Secret) : [];
            if (ShareTransfers.Open(key, core, keys.Agreement, value) is not { } share) return [];
            _machine.Import(share);
            Save();
        }

        Interlocked.Increment(ref _imports);
        return ShareTransfers.Stored;
    }

    /// <summary>Responds to the requests that wait at its core, until it is canceled. Only a warden needs this.</summary>
    public async Task PollTransfersAsync(CancellationToken cancel)
    {
        for (var cores = new BackupClient(client); ; await Task.Delay(LongPause, cancel))
        {
            if (_key is null || (await cores.GetAsync(core, BackupApi.Transfer.Path, cancel)).As<ShareTransfer>() is not { } request)
                continue;
            try
            {
                await cores.PostAsync(core, BackupApi.Reply.PathFor(new(request.Signature)), Transfer(request), cancel);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                Report($"cannot use the key share in {_file.Location}: {error.Message}");
            }
        }
    }

    private void Save()
    {
        if (_machine!.Secrets != _stored) _file.Save(_machine.Secrets);
        _stored = _machine.Secrets;
    }

    private async Task<CustodyState?> ReadAsync(CancellationToken cancel) =>
        Changes is null ? await new CustodyClient(client).GetStateAsync(cancel) : Changes.TryRead(out var state) ? state : null;

    private async Task WaitAsync(TimeSpan pause, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(pause);
        var change = Changes?.WaitToReadAsync(timeout.Token).AsTask() ?? Task.Delay(Timeout.Infinite, timeout.Token);
        await change.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Returns whether nothing remains to do until the state changes.</summary>
    private async Task<bool> TryStepAsync(CustodyState state, CancellationToken cancel)
    {
        CustodyPost? post;
        try
        {
            using var scope = _gate.EnterScope();
            _machine ??= Load();
            post = _machine.Step(state, (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100, Seed());
            Save();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            Report($"cannot use the key share in {_file.Location}: {error.Message}");
            return false;
        }

        var isDone = post is null ? !_machine.IsWaiting(state) : await PostAsync(post, cancel);
        if (_machine.NextRead(state) is not { } request) return isDone;
        if (await client.QueryAsync(SigningApi.Get, Empty.Value, cancel) is not { } signing) return false;
        var signature = SigningShares.Sign(signing.Dealing, keys.Agreement, request.ManifestHash) ?? [];
        return await PostAsync(_machine.Answer(state, request, signature, Seed()), cancel);
    }

    private CustodianMachine Load()
    {
        _stored = _file.Load();
        if (_stored is null) Report($"{_file.Location} is damaged; requesting a new key share");
        return new(CustodianId.Of(core, keys.Public), _stored ??= CustodianSecrets.None);
    }

    private async Task<bool> PostAsync(CustodyPost post, CancellationToken cancel)
    {
        // The state shows whether the post was applied, so a core that hangs must not delay the next one.
        var sending = SendAsync(post, cancel);
        if (await Task.WhenAny(sending, Task.Delay(LongPause, cancel)) != sending || sending.IsCanceled) return false;
        var rejection = await sending;
        // The other rejections are routine: another custodian was faster, or the epoch is ending.
        if (rejection?.Code is RejectionCodes.Expired or RejectionCodes.Superseded or RejectionCodes.Unauthenticated)
            Report($"the cores reject this custodian's posts: {rejection.Message}");
        return rejection is null;
    }

    private async Task<Rejection?> SendAsync(CustodyPost post, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(client.Options.LongestTimeout);
        return await _poster.PostAsync(CustodyPost.Topic, ApiJson.Write(post), timeout.Token);
    }

    private void Report(string warning)
    {
        if (warning != _lastWarning) Warn?.Invoke(warning);
        _lastWarning = warning;
    }

    private static byte[] Seed() => RandomNumberGenerator.GetBytes(32);
}
