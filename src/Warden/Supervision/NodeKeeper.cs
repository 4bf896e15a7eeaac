using System.Diagnostics;
using System.Threading.Channels;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>Keeps a node running, and verifies its release before every start.</summary>
/// <param name="config">The warden.</param>
/// <param name="follower">Has the current release policy.</param>
/// <param name="driver">Runs the node.</param>
/// <param name="starts">Provides the ID of each start.</param>
/// <param name="log">The log.</param>
/// <param name="prepare">Called before each start, while nothing runs. Returns the instance to start.</param>
internal sealed class NodeKeeper(
    WardenConfig config, DomainFollower follower, INodeDriver driver, StartLog starts, WardenLog log, Func<Task<Instance>> prepare)
{
    private const int UnpostedMax = 32;

    private static readonly TimeSpan StartupTime = TimeSpan.FromSeconds(30);

    private readonly Channel<Attestation> _attestations =
        Channel.CreateBounded<Attestation>(new BoundedChannelOptions(UnpostedMax) { FullMode = BoundedChannelFullMode.DropOldest });

    private volatile TaskCompletionSource _restart = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isRunning;
    private int _starts;
    private Attestation? _attested;

    /// <summary>Gets the starts and rejections that have not been posted.</summary>
    public ChannelReader<Attestation> Attestations => _attestations.Reader;

    public bool IsRunning => _isRunning;

    /// <summary>Stops the node and starts it again at once, even if it was given up.</summary>
    public void Restart() => _restart.TrySetResult();

    /// <summary>Runs until it is cancelled, or returns the warden's exit code if there is no point in going on.</summary>
    public async Task<int> RunAsync(CancellationToken cancel)
    {
        for (var failures = 1; ; failures++)
        {
            cancel.ThrowIfCancellationRequested();
            var (restart, began) = ((_restart = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task, Stopwatch.GetTimestamp());
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            var run = RunOnceAsync(stop.Token, cancel);
            if (await Task.WhenAny(run, restart) == restart) await stop.CancelAsync();
            var code = await run;
            if (restart.IsCompleted || Stopwatch.GetElapsedTime(began) >= RestartRule.LongEnough) failures = 1;
            if (restart.IsCompleted || cancel.IsCancellationRequested) continue;
            if (_starts == 0 && code == NodeExitCodes.Usage) return NodeExitCodes.Usage;
            if (_starts == 1 && code == NodeExitCodes.Busy && Stopwatch.GetElapsedTime(began) < StartupTime) return NodeExitCodes.Busy;

            // A core exits as soon as its new keys are ordered, and the switch follows shortly.
            var delay = code == NodeExitCodes.Removed ? RestartRule.LongEnough : RestartRule.DelayAfter(failures);
            if (code is { } final && RestartRule.WhyNot(config.Role, final) is { } reason)
            {
                log.Error("node_given_up", $"{config.Id} exited with code {final} and is not restarted: {reason}");
                if (config.Role != NodeRole.Core) return final;
                delay = Timeout.InfiniteTimeSpan; // The warden stays, or a compromised core could evade its renewal by exiting.
            }
            else if (code is not (null or NodeExitCodes.Ok or NodeExitCodes.Removed))
            {
                log.Warn("node_exited", $"{config.Id} exited with code {code} and will be restarted in {delay.TotalSeconds} s");
            }

            await restart.WaitAsync(delay, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Returns the node's exit code; 2 if its first start is rejected for good; null after any other failure.</summary>
    private async Task<int?> RunOnceAsync(CancellationToken stop, CancellationToken cancel)
    {
        try
        {
            var instance = await prepare();
            var (launch, errors) = Verify(instance);
            if (launch is null && await follower.CatchUpAsync(cancel)) (launch, errors) = Verify(instance);
            if (launch is null)
            {
                var advice = config.HasLostCore ? $". To create it again, run: massif warden renew {config.Id}" : "";
                log.Error("start_rejected", $"{config.Id} is not started: {string.Join("; ", errors)}{advice}");
                Attest(LaunchReport.Rejected(errors, instance.Since, instance.Image));
                return _starts == 0 && !IsRenewable() ? NodeExitCodes.Usage : null;
            }

            if (_starts == 0) Warn(launch);
            if (stop.IsCancellationRequested) return null;
            var environment = new Dictionary<string, string>(launch.Environment) { [StartIds.Variable] = starts.Draw() };
            return await driver.RunAsync(launch with { Environment = environment }, instance, () => OnStarted(launch, instance), stop);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            log.Error("driver_failed", $"cannot run {config.Id}: {error.Message}");
            return null;
        }
        finally
        {
            _isRunning = false;
        }
    }

    private (NodeLaunch? Launch, IReadOnlyList<string> Errors) Verify(Instance instance) => NodeLaunch.Prepare(
        new(config.Options.ReleaseOf(instance.Image), follower.Current.Releases, config.Options.Home, config.Role, config.Options.NodeFile)
        {
            PassEnvironment = config.Options.PassEnvironment,
            SharesUser = config.Options.Driver == DriverKind.Process,
        });

    // A renewal replaces a core's changed or lost directory, but needs a valid release.
    private bool IsRenewable() => config.Role == NodeRole.Core
        && ReleaseVerifier.Verify(config.Options.Release, follower.Current.Releases, config.Options.Home) is (_, []);

    private void Attest(Attestation attestation)
    {
        if (attestation != _attested) _attestations.Writer.TryWrite(attestation);
        _attested = attestation;
    }

    private void Warn(NodeLaunch launch)
    {
        foreach (var warning in launch.Warnings) log.Warn("unverified", warning);
        foreach (var file in config.Role == NodeRole.Core ? CoreTemplate.Differences(config.Options) : [])
            log.Warn("template_differs", $"{file} differs from the file of {config.Id}, and will replace it at the next renewal");
    }

    private void OnStarted(NodeLaunch launch, Instance instance)
    {
        (_isRunning, _starts) = (true, _starts + 1);
        log.Info("node_started", $"start {_starts} of {config.Id}: release {launch.Release.List.Version}, keys of epoch {instance.Since}");
        Attest(LaunchReport.Started(launch, instance.Since, instance.Image));
    }
}
