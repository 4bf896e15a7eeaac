using Massif.Client;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Live.Pages;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Massif.WebConsole;

/// <summary>What a console keeps of a domain other than its first, even while no page shows it: users, epoch and audit records.</summary>
internal sealed class OtherDomain : BackgroundService
{
    private readonly TaskCompletionSource _loaded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _epochEnded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly DomainUsers? _users;

    /// <summary>Creates it without asking the cores.</summary>
    /// <param name="console">The services of the console.</param>
    /// <param name="first">The settings of the console.</param>
    /// <param name="own">Those of the domain.</param>
    public OtherDomain(IServiceProvider console, ConsoleOptions first, ConsoleOptions own)
    {
        var name = own.Client.Domain;
        Records = own.Audit ?? new(TimeProvider.System);
        Options = own with
        {
            Team = first.Team is { } team ? team with { Directory = Path.Combine(team.Directory, "domains", name) } : null,
            Log = line => first.Log?.Invoke($"{name}: {line}"),
            PollPause = first.PollPause,
            StaleAfter = first.StaleAfter,
            Time = first.Time,
        };
        var cores = new VotingClient(own.Client);
        if (Options.Team is { Directory: var directory })
        {
            PrivateFile.MakeDirectory(directory);
            _users = ActivatorUtilities.CreateInstance<DomainUsers>(console, cores);
        }

        var audit = new ConsoleAudit(Records, cores, own.Key, Options.Team?.Directory, first.Time, Options.Log);
        Shown = new(cores, new(DomainTenant.DefaultName, name), own.Tenants, audit, SiteUsers.Of(console, own.Key, _users))
        {
            FindError = () => own.FloorError ?? (_users is { IsKnown: false } ? "its cores have not confirmed its list of users" : null),
        };
    }

    /// <summary>Gets the settings of its pages.</summary>
    public ConsoleOptions Options { get; }

    public ConsoleDomain Shown { get; }

    /// <summary>Gets the audit records that wait for its ledger.</summary>
    public AuditQueue Records { get; }

    /// <inheritdoc cref="LiveStreams.ProviderSlots"/>
    public SharedSlots LiveSlots { get; } = new(LiveStreams.Most, LiveStreams.MaxPerUser);

    /// <summary>Gets the task that ends after the first attempt to read its users.</summary>
    public Task Loaded => _loaded.Task;

    /// <inheritdoc cref="EpochWatch.Ended"/>
    public Task EpochEnded => _epochEnded.Task;

    /// <inheritdoc />
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await Shown.Audit.StartAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    /// <inheritdoc />
    public override Task StopAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(base.StopAsync(cancellationToken), Shown.Audit.StopAsync(cancellationToken));

    /// <inheritdoc />
    public override void Dispose()
    {
        base.Dispose();
        Shown.Audit.Dispose();
        Shown.Cores.Dispose();
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await Task.WhenAll(ReadUsersAsync(stoppingToken), ReadEpochAsync(stoppingToken));
            await Task.Delay(Options.PollPause, Options.Time, stoppingToken);
        }
    }

    private async Task ReadUsersAsync(CancellationToken cancel)
    {
        if (_users is not null) await _users.RefreshAsync(cancel);
        _loaded.TrySetResult();
    }

    private async Task ReadEpochAsync(CancellationToken cancel)
    {
        var status = await Shown.Cores.GetStatusAsync(cancel);
        if (EpochWatch.HasEnded((Options.Key?.Domain ?? Options.Domain)?.Epoch, status.Replicas, Options.Client.OneCorrect))
            _epochEnded.TrySetResult();
    }
}
