using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Warden;

/// <summary>A running warden: supervises its node, attests its starts, and for a core also holds key shares and renews it.</summary>
internal sealed class WardenService
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2), SlowPoll = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LastPostTimeout = TimeSpan.FromSeconds(5);

    private readonly WardenConfig _config;
    private readonly ILogger _logger;
    private readonly DomainFollower _follower;
    private readonly CoreRenewer _renewer;
    private readonly NodeKeeper _keeper;
    private readonly StartAnnouncer _announcer;
    private Attestation? _unposted;

    private WardenService(WardenConfig config, INodeDriver driver, ILogger logger)
    {
        (_config, _logger) = (config, logger);
        _follower = new(config.Domain, config.Certificate) { Remember = Store };
        _renewer = new(config, _follower, driver, new(config.Options.Data, new(config.Domain.Find(config.Id)!.Since, null)), new(logger));
        var starts = new StartLog(config.Options.Data, new(logger));
        _keeper = new(config, _follower, driver, starts, new(logger), _renewer.PrepareStartAsync);
        _announcer = new(config, _follower, starts, new(logger));
    }

    /// <summary>Runs a warden until it is stopped or cannot go on. Returns the exit code after its node has ended.</summary>
    /// <exception cref="IOException">Its directory is in use or damaged, or its driver cannot work here.</exception>
    public static async Task<int> RunAsync(WardenConfig config, ILogger logger, CancellationToken stop)
    {
        var options = config.Options;
        DomainFiles.MakeDirectory(options.Data);
        using var exclusive = File.OpenHandle(Path.Combine(options.Data, "lock"), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        config.Descriptions.KeepInstalled(config.Domain);
        INodeDriver driver = options.Driver switch
        {
            DriverKind.Systemd => new SystemdDriver(options, config.Role),
            DriverKind.Program => new ProgramDriver(options),
            _ => new ProcessDriver(options),
        };
        try
        {
            if (driver is SystemdDriver systemd) await systemd.CheckAsync();
        }
        catch (IOException error) when (error.InnerException is TimeoutException)
        {
            new WardenLog(logger).Error("driver_failed", error.Message);
            return NodeExitCodes.Failed; // Unlike an invalid configuration, this makes systemd try again.
        }

        if (options.EncryptKeys) await CheckEncryptionAsync(new(logger));
        return await new WardenService(config, driver, logger).RunAsync(stop);
    }

    private static async Task CheckEncryptionAsync(WardenLog log)
    {
        try
        {
            await SystemdCredentials.CheckAsync();
        }
        catch (IOException error)
        {
            log.Error("encryption_failed", $"encrypt_keys does not work on this machine, so renewals will fail: {error.Message}");
        }
    }

    /// <summary>Runs activities until the first one ends, and then cancels and awaits the others.</summary>
    private static async Task RaceAsync(Func<CancellationToken, Task>[] activities, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var tasks = Array.ConvertAll(activities, activity => Task.Run(() => activity(end.Token), CancellationToken.None));
        var first = await Task.WhenAny(tasks);
        await end.CancelAsync();
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!cancel.IsCancellationRequested) await first;
    }

    private async Task<int> RunAsync(CancellationToken stop)
    {
        var code = NodeExitCodes.Removed;
        await RaceAsync([async cancel => code = await _keeper.RunAsync(cancel), FollowAsync, AttestAsync, _announcer.RunAsync], stop);
        if (stop.IsCancellationRequested) return NodeExitCodes.Ok;
        if (code == NodeExitCodes.Usage) await RaceAsync([PostAsync, cancel => Task.Delay(LastPostTimeout, cancel)], stop);
        return code;
    }

    private void Store(IReadOnlyList<ChainStep> steps)
    {
        foreach (var step in steps) _config.Descriptions.Store(step.Text);
    }

    private async Task FollowAsync(CancellationToken cancel)
    {
        while (_follower.Current is var domain && _config.BelongsTo(domain))
        {
            cancel.ThrowIfCancellationRequested();
            if (_config.Role == NodeRole.Core) await RunEpochAsync(domain, cancel);
            else if (!await _follower.CatchUpAsync(cancel)) await Task.Delay(SlowPoll, cancel); // These are too many to stay connected.
        }

        new WardenLog(_logger).Error("removed", $"this warden of {_config.Id} was removed or replaced");
    }

    private async Task RunEpochAsync(DomainDescription domain, CancellationToken stop)
    {
        using var client = _follower.Connect();
        var custodian = new Custodian(_config.Options.Data, domain, _config.Id, _config.Keys, client)
        {
            Warn = warning => new WardenLog(_logger).Warn("custody", warning),
        };
        await RaceAsync(
            [
                cancel => _follower.WaitForChangeAsync(domain.Epoch, cancel),
                cancel => _renewer.RunAsync(_keeper, client, domain, cancel),
                cancel => RestartWithoutOrderAsync(client, domain, cancel),
                custodian.RunAsync,
                custodian.PollTransfersAsync,
            ],
            stop);
    }

    /// <summary>If the cores cannot agree in the middle of this core's slot, restarts its program. Its keys and data stay.</summary>
    private async Task RestartWithoutOrderAsync(VotingClient client, DomainDescription domain, CancellationToken cancel)
    {
        var clock = TimeProvider.System;
        while (RenewalSchedule.Of(domain) is { } schedule)
        {
            var due = schedule.NextSlot(_config.Id, clock.GetUtcNow()) + (schedule.Settings.Slot / 2);
            while (due - clock.GetUtcNow() is { Ticks: > 0 } left) await Task.Delay(left < SlowPoll ? left : SlowPoll, cancel);
            if ((await client.GetStatusAsync(cancel)).Agreed) continue;
            await Task.Delay(RetryPause, cancel); // The cores also pause when an epoch ends.
            if (!_keeper.IsRunning || (await client.GetStatusAsync(cancel)).Agreed) continue;
            new WardenLog(_logger).Warn("restart_only", $"the cores cannot agree on a renewal; restarting {_config.Id} with its old keys");
            _keeper.Restart();
        }

        await Task.Delay(Timeout.Infinite, cancel);
    }

    private async Task AttestAsync(CancellationToken cancel)
    {
        var log = new WardenLog(_logger);
        while (await _keeper.Attestations.WaitToReadAsync(cancel))
        {
            for (var failures = 1; await PostAsync(cancel) is { } rejection; failures++)
            {
                if (failures > 10) log.Warn("not_attested", $"the start of {_config.Id} is not in the ledger yet: {rejection.Message}");
                await Task.Delay(failures <= 5 ? RetryPause : RestartRule.DelayAfter(failures - 5), cancel);
            }
        }
    }

    private async Task<Rejection?> PostAsync(CancellationToken cancel)
    {
        for (; _unposted is not null || _keeper.Attestations.TryRead(out _unposted); _unposted = null)
        {
            if (_config.Role != NodeRole.Core || _unposted.Started is null) await _follower.CatchUpAsync(cancel);
            using var client = _follower.Connect();
            var poster = new Poster(client, _follower.Current, Claim.NameOfWarden(_config.Id), _config.Keys.Signature);
            if (await AttestClient.PostAsync(poster, _unposted, cancel) is { } rejection) return rejection;
        }

        return null;
    }
}
