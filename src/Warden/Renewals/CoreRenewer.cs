using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>Takes a core through the steps of a renewal. Each step is stored before it begins, and can be repeated.</summary>
internal sealed class CoreRenewer(WardenConfig config, DomainFollower follower, INodeDriver driver, RenewalJournal journal, WardenLog log)
{
    private static readonly TimeSpan IdlePause = TimeSpan.FromSeconds(1), BusyPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ErrorPause = TimeSpan.FromSeconds(10);

    private readonly InstanceDirectories _directories = new(config.Options);
    private IReadOnlyList<ArchiveGap>? _gaps;
    private Instance? _shrunk;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private RenewalProgress Progress => journal.Progress;

    private string Id => config.Id;

    /// <summary>Makes sure that nothing runs, completes a pending switch, and returns the instance to start.</summary>
    public async Task<Instance> PrepareStartAsync()
    {
        await driver.StopAsync(Progress.Current);
        if (Progress is not { Step: RenewalStep.Switching, Other: { } fresh } progress) return Progress.Current;
        _directories.Switch();
        new ConfigurationPins(config.Options.NodeFile).Accept(config.Options.Home);
        File.Delete(journal.KeysFile);
        journal.Save(progress with { Step = RenewalStep.CatchingUp, Current = fresh, Other = progress.Current });
        return fresh;
    }

    /// <summary>Works in one epoch, until it is cancelled.</summary>
    public async Task RunAsync(NodeKeeper keeper, VotingClient client, DomainDescription domain, CancellationToken cancel)
    {
        var epoch = new Epoch(domain, client, new(client, domain, Id, config.Keys.Signature));
        while (true)
        {
            var step = Progress.Step;
            try
            {
                if (step == RenewalStep.Ordering && await TryStageAsync(domain)) keeper.Restart();
                else if (step is RenewalStep.Idle or RenewalStep.Ordering) await OrderAsync(epoch, cancel);
                else if (step == RenewalStep.CatchingUp) await CheckProgressAsync(epoch, keeper.IsRunning, cancel);
                else if (step == RenewalStep.Retiring) await RetireAsync();
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                log.Error("renewal_failed", $"the renewal of {Id} cannot continue and will be retried: {error.Message}");
                await Task.Delay(ErrorPause, cancel);
            }

            if (follower.Current.Epoch != domain.Epoch) return;
            if (Progress.Step == step) await Task.Delay(step == RenewalStep.Idle ? IdlePause : BusyPause, cancel);
        }
    }

    private async Task OrderAsync(Epoch epoch, CancellationToken cancel)
    {
        if (await epoch.ReadAsync(Id, cancel) is not var (own, rules)) return;
        if (!RenewalRules.IsAway(own, Now) && !await MayAskAsync(epoch, own, rules, cancel)) return;
        CheckInputs(epoch.Domain); // Before the grant, which would keep the other cores waiting.
        if (config.Options.EncryptKeys && Progress.Step == RenewalStep.Idle) await SystemdCredentials.CheckAsync();
        var (grant, error) = await epoch.Renewals.AskAsync(cancel);
        if (error is not null) log.Info("renewal_waits", $"the renewal of {Id} is not granted yet: {error}");
        if (grant is not { NewEpoch: null }) return;

        log.Info("renewal_granted", $"renewing {Id} (grant {grant.Number}, {YamlMap.Word(grant.Reason)}) from the warden's template; "
            + "edits in the core's own directory are discarded");
        var image = await DiversityClient.DrawAsync(epoch.Client, Id, grant.Number, cancel);
        if (image is not null && config.Options is { Driver: not DriverKind.Program, Images: null })
        {
            log.Warn("image_ignored", $"the image {image} was drawn for {Id}, but warden.yaml has neither images nor driver: program");
            image = null;
        }

        if (image is not null && config.Options.Images is not null) CheckRelease(epoch.Domain, image); // While the old keys are valid.
        if (Progress.Step == RenewalStep.Idle) await journal.CreateKeysAsync(config.Options.EncryptKeys);
        var keep = Progress.KeepOld || own.Detected is not null || rules.IsSuspected(own, Now) || grant.Reason == RenewalReason.Suspected;
        journal.Save(Progress with { Step = RenewalStep.Ordering, Other = new(0, image), KeepOld = keep, OldGaps = _gaps });
        using var keys = await journal.ReadKeysAsync();
        if (await epoch.Renewals.SignAsync(grant, keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public, cancel) is not { } change) return;
        await StageAsync(keys, DomainDescription.Parse(change.Text).Domain!, change); // The old keys stay valid if this fails.
        if (await epoch.Renewals.SubmitAsync(change, cancel) is { } rejection)
            log.Warn("renewal_waits", $"the new keys of {Id} are not in force yet: {rejection.Message}");
        await follower.CatchUpAsync(cancel);
    }

    private async Task<bool> MayAskAsync(Epoch epoch, CoreRenewal own, RenewalRules rules, CancellationToken cancel)
    {
        if (rules.ReasonFor(own, Now) is not { } reason)
        {
            journal.Save(Progress with { DueSince = null, YieldsSince = null });
            return false;
        }

        var blocker = rules.Blocker(own, Now, []);
        if (blocker is null && await WouldShortenAsync(epoch, reason, cancel)) return false;
        var wait = blocker ?? await FindHoldAsync(epoch, reason, rules.Settings, cancel);
        if (wait is not null) log.Info("renewal_waits", $"the renewal of {Id} is postponed: {wait}");
        return wait is null;
    }

    // A core that may be compromised is renewed anyway.
    private async Task<bool> WouldShortenAsync(Epoch epoch, RenewalReason reason, CancellationToken cancel)
    {
        if (reason is RenewalReason.Detected or RenewalReason.Suspected) return false;
        if (CoreTemplate.CheckSettings(config.Options, new()) is not { } template) return false; // The renewal reports its errors.
        var status = await epoch.Client.GetStatusAsync(cancel);
        if (RenewalGate.FindShortening(status, Id, template.ArchiveIn(epoch.Domain)?.Kept) is not { } loss) return false;
        log.Warn("template_differs", $"{Id} is not renewed, because {loss}. Correct {template.File}, or run: massif archive set");
        return true;
    }

    private async Task<string?> FindHoldAsync(Epoch epoch, RenewalReason reason, RecoverySchedule schedule, CancellationToken cancel)
    {
        var status = await epoch.Client.GetStatusAsync(cancel);
        _gaps = RenewalGate.GapsOf(status, Id);
        var holds = config.HasLostCore ? [] : RenewalGate.Holds(status, Id, reason, schedule).ToList();
        var (hold, progress) = RenewalGate.Wait(holds, Progress, Now);
        journal.Save(progress);
        if (hold is null && holds is [var first, ..])
            log.Warn("renewal_forced", $"the renewal of {Id} cannot wait longer, although {first.Reason}");
        return hold?.Reason;
    }

    private void CheckInputs(DomainDescription domain)
    {
        var errors = new ConfigErrors();
        if (CoreTemplate.CheckSettings(config.Options, errors) is { Core.RulesFile: var rules }) CoreTemplate.CheckRules(rules, errors);
        if (!errors.None) throw new IOException(string.Join("; ", errors.Items));
        CheckRelease(domain, image: null);
    }

    private void CheckRelease(DomainDescription domain, string? image)
    {
        var (_, differences) = ReleaseVerifier.Verify(config.Options.ReleaseOf(image), domain.Releases, config.Options.Home);
        if (differences.Count > 0) throw new IOException(string.Join("; ", differences));
    }

    /// <summary>Prepares the switch if the domain has the new keys.</summary>
    private async Task<bool> TryStageAsync(DomainDescription domain)
    {
        using var keys = await journal.ReadKeysAsync();
        if (domain.Find(Id) is not { } core || core.EndToEndKeys != keys.Public) return false;
        await StageAsync(keys, domain, SignedTextOf(domain));
        _directories.Commit();
        journal.Save(Progress with { Step = RenewalStep.Switching, Other = Progress.Other! with { Since = core.Since } });
        log.Info("renewal_ordered", $"{Id} has new keys from epoch {core.Since}; switching to the new instance");
        return true;
    }

    private SignedText SignedTextOf(DomainDescription domain)
    {
        if (follower.CurrentText is { } followed && followed.Epoch == domain.Epoch - 1) return followed;
        var bytes = config.Descriptions.After(domain.Epoch - 1) ?? File.ReadAllBytes(Path.Combine(config.Options.Home, "domain.yaml"));
        return SignedText.TryParse(bytes.Span, out var stored) ? stored : throw new IOException($"epoch {domain.Epoch} is not signed");
    }

    private Task StageAsync(NodeKeys keys, DomainDescription domain, SignedText description)
    {
        _directories.Stage(File.ReadAllText(journal.KeysFile), keys, domain, description);
        return driver.HandOverAsync(_directories.Next);
    }

    private async Task CheckProgressAsync(Epoch epoch, bool isRunning, CancellationToken cancel)
    {
        if (await epoch.ReadAsync(Id, cancel) is not var (own, rules)) return;
        var status = await epoch.Client.GetStatusAsync(cancel);
        if (await RenewalGate.MissingAsync(epoch.Client, status, Id, cancel) is not { } missing)
        {
            if (own.Grant is { NewEpoch: not null } grant && await epoch.Renewals.ReportDoneAsync(grant.Number, cancel) is not null) return;
            var isLastCopy = await MayBeLastCopyAsync(epoch, status, cancel);
            if (isLastCopy) log.Warn("last_copy", $"the old instance of {Id} may have events or pieces of records that the new one lacks");
            journal.Save(Progress with { Step = RenewalStep.Retiring, KeepOld = Progress.KeepOld || isLastCopy });
            log.Info("renewal_finished", $"{Id} is renewed and has caught up");
        }
        else if (rules.ReasonFor(own, Now) is not null
            && (!isRunning || own.Requested is not null || own.Detected is not null || Now >= rules.NextSlot(own)))
        {
            // A long back-fill may outlast its grant. But a core must not evade its next renewal by never catching up.
            journal.Save(Progress with { Step = RenewalStep.Retiring, KeepOld = true });
            log.Warn("renewal_abandoned", $"{Id} still lacks its {missing}, and is due for another renewal");
        }
        else
        {
            log.Info("renewal_catches_up", $"waiting until {Id} has its {missing}");
            MakeRoom(status);
        }
    }

    // The program driver can keep the data where the warden cannot see it.
    private async Task<bool> MayBeLastCopyAsync(Epoch epoch, DomainStatus status, CancellationToken cancel) =>
        RenewalGate.LacksMore(RenewalGate.GapsOf(status, Id), Progress.OldGaps)
        || (config.Options.Driver == DriverKind.Program
            && (await epoch.Client.QueryAsync(EvidenceApi.Status, Empty.Value, cancel))?.Lost > 0);

    // On a full disk, the new instance would drop the oldest events that it has copied, and then count as complete.
    private void MakeRoom(DomainStatus status)
    {
        if (!Progress.KeepOld && _directories.IsShortOfSpace && _directories.DeleteLentIndex())
            log.Warn("disk_short", $"the disk has no room for two instances of {Id}; deleting the old index");
        if (!_directories.IsShortOfSpace) return;
        if (RenewalGate.SpareAfter(status, Id, Progress.KeepOld) is { } position && _directories.DeleteLentAfter(position))
            log.Warn("disk_short", $"the disk has no room for two instances of {Id}; deleting the old events that the new one has");
        if (Progress.KeepOld || _shrunk == Progress.Other || !_directories.IsShortOfSpace) return;
        if (!RenewalGate.IsArchivedElsewhere(status, Id, Progress.OldGaps)) return;
        log.Warn("disk_short", $"the disk has no room for two instances of {Id}; deleting the old events, which other cores have");
        _directories.ShrinkOld();
        _shrunk = Progress.Other;
    }

    private async Task RetireAsync()
    {
        try
        {
            var hasPieces = _directories.OldHasOtherRecords();
            if (hasPieces) log.Warn("last_copy", $"the old instance of {Id} has pieces of records that the new one lacks");
            if (hasPieces && !Progress.KeepOld) _directories.ShrinkOld();
            if (_directories.Retire(Progress.Other!, Progress.KeepOld || hasPieces) is { } kept)
                log.Warn("instance_kept", $"the old directory of {Id} is kept in {kept}");
            await driver.RetireAsync(Progress.Other!, Progress.KeepOld);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            log.Error("retire_failed", $"remove the old instance of {Id} by hand: {error.Message}"); // It must not block later renewals.
        }

        journal.Save(new(RenewalStep.Idle, Progress.Current));
    }

    private sealed record Epoch(DomainDescription Domain, VotingClient Client, RenewalClient Renewals)
    {
        public async Task<(CoreRenewal Own, RenewalRules Rules)?> ReadAsync(string core, CancellationToken cancel) =>
            await Renewals.GetStateAsync(cancel) is { } state && state.Epoch == Domain.Epoch && state.Find(core) is { } own
                ? (own, new(Domain, state))
                : null;
    }
}
