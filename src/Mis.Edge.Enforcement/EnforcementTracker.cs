using System.Collections.Immutable;
using System.Globalization;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Adds the <see cref="EnforcementDetail"/> to the reports of active blocks, and reports again when it changes.</summary>
internal sealed class EnforcementTracker(CommandOptions options)
{
    private readonly Dictionary<ulong, string> _reported = []; // For each block whose last report was "active".
    private ILookup<string, Block> _byCommand = Array.Empty<Block>().ToLookup(block => block.Command);
    private List<Block> _networkParts = [];
    private ImmutableDictionary<Block, string> _firewalls = ImmutableDictionary<Block, string>.Empty;
    private bool _hasChanged;

    /// <summary>Gets or sets the enforcers that apply blocks themselves; null if there are none.</summary>
    public string? AppliedBy { get; set; }

    /// <summary>Records a new block list and the commands from which it was derived.</summary>
    public void OnList(IReadOnlyList<Block> blocks, IEnumerable<EdgeCommand> commands)
    {
        _byCommand = blocks.ToLookup(block => block.Command);
        var networks = commands.Where(command => AddressRange.Parse(command.Target, out _) is { IsSingle: false });
        _networkParts = [.. networks.SelectMany(command => _byCommand[IdOf(command)])];
        _hasChanged = true;
    }

    /// <summary>Records which firewall has fetched each block, replacing all earlier information.</summary>
    public void OnDelivered(ImmutableDictionary<Block, string> firewalls) => (_firewalls, _hasChanged) = (firewalls, true);

    /// <summary>Returns whether an entry of the list is enforced, provided that no enforcer has failed to apply it.</summary>
    public bool IsEnforced(Block block) => AppliedBy is not null || _firewalls.ContainsKey(block);

    /// <summary>Returns a report as it is to be sent.</summary>
    public CommandNews Annotate(CommandNews news)
    {
        if (news is { Command.IsBlock: true, Outcome: CommandOutcome.Active })
            return news with { Detail = _reported[news.Command.Id] = DetailOf(news.Command) };
        _reported.Remove(news.Command.Id);
        return news;
    }

    /// <summary>Queues a new report for each active block whose detail has changed.</summary>
    public void ReportChanges(CommandFollower follower, Queue<CommandNews> reports)
    {
        if (!_hasChanged) return;
        _hasChanged = false;
        foreach (var command in follower.InForce)
        {
            if (_reported.TryGetValue(command.Id, out var reported) && DetailOf(command) != reported)
                reports.Enqueue(Annotate(new(command, CommandOutcome.Active, "")));
        }
    }

    private static string IdOf(EdgeCommand command) => command.Id.ToString("x16", CultureInfo.InvariantCulture);

    private string DetailOf(EdgeCommand command)
    {
        if (Restrictions.Includes(command)) return EnforcementDetail.Of(options.EnforcersOf(command.Kind), null);
        // Exemptions can split a network into several entries. A block inside a larger one has no entry, and relies on the larger one.
        var entries = _byCommand[IdOf(command)].ToList();
        if (entries.Count == 0 && AddressRange.Parse(command.Target, out _) is { } range)
            entries = _networkParts.FindAll(block => block.Range.Overlaps(range));
        var isFetched = entries.Count > 0 && entries.TrueForAll(_firewalls.ContainsKey);
        return EnforcementDetail.Of(AppliedBy, isFetched ? _firewalls[entries[0]] : null);
    }
}
