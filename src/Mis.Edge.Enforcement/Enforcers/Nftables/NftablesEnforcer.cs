using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using Massif.Events;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Inputs.Programs;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Nftables;

/// <summary>Blocks addresses and flows with nftables, in a table of its own. The kernel ends each block by itself.</summary>
/// <param name="options">The settings.</param>
/// <param name="context">Its surroundings.</param>
/// <param name="command">The program nft, after another one that starts it, if there is one.</param>
/// <param name="time">The clock.</param>
internal sealed partial class NftablesEnforcer(
    NftablesOptions options, EnforcerContext context, IReadOnlyList<string> command, TimeProvider time) : IEnforcer
{
    private const string NoPermission =
        "nft is not permitted to change the firewall. The edge needs the capability CAP_NET_ADMIN and sockets of the family AF_NETLINK; "
        + "docs/respond/enforcers/nftables.md has the lines for its systemd unit";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly StateFile _tables = new(context.Directory, "tables");
    private readonly Counters.Counter _blocks = context.Counters.Of($"massif_enforcer_blocks{{enforcer=\"{options.Name}\"}}");
    private readonly Counters.Counter _failures = context.Counters.Of($"massif_enforcer_failures_total{{enforcer=\"{options.Name}\"}}");
    private int _flows; // In the last list, applied or not.
    private string[]? _earlier; // Tables of earlier settings that may still be there; null before the first call.

    /// <remarks>
    /// Nobody tells the edge when the firewall is reloaded, which deletes the table. So the table is written again and again, which leaves
    /// no gap. nft needs longer for long lists.
    /// </remarks>
    public TimeSpan? CallAgainAfter =>
        _blocks.Value + _flows == 0 ? null : TimeSpan.FromMilliseconds(5_000 + (2.5 * _blocks.Value) + (10 * _flows));

    public Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(IReadOnlyList<Block> blocks, CancellationToken cancel) =>
        ApplyAsync(blocks, RestrictionList.None, cancel);

    public async Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(
        IReadOnlyList<Block> blocks, RestrictionList restrictions, CancellationToken cancel)
    {
        try
        {
            _earlier ??= NoteTable();
            var now = time.GetUtcNow();
            var cleanup = string.Concat(_earlier.Select(NftablesScript.Delete));
            var current = restrictions with { Flows = [.. restrictions.Flows.Where(flow => flow.Until > now)] };
            _flows = current.Flows.Count;
            var error = await ChangeAsync(cleanup + NftablesScript.Write(options, blocks, current, now), cancel);
            // A kernel without connection tracking must still block addresses.
            if (error is not null && (_flows == 0
                || await ChangeAsync(cleanup + NftablesScript.Write(options, blocks, RestrictionList.None, now), cancel) is not null))
                throw new IOException(error);
            if (_earlier.Length > 0) _tables.Write(Encoding.ASCII.GetBytes(options.Table));
            _earlier = [];
            _blocks.Value = blocks.Count(block => block.Until > now) + (error is null ? _flows : 0);
            if (error is null) return [];
            _failures.Add();
            return [.. current.Flows.Select(flow => new EnforcerFailure(flow.Command, error))];
        }
        catch (IOException)
        {
            _failures.Add();
            throw;
        }
    }

    /// <summary>The blocks stay, because an edge that restarts must not open the way for anybody.</summary>
    public ValueTask DisposeAsync() => default;

    /// <summary>Notes the table before it exists, and returns those of earlier settings.</summary>
    private string[] NoteTable()
    {
        var lines = Encoding.ASCII.GetString(_tables.Read() ?? []).Split('\n');
        var known = lines.Where(name => NftablesOptions.IsTable().IsMatch(name)).ToArray();
        if (!known.Contains(options.Table)) _tables.Write(Encoding.ASCII.GetBytes(string.Join('\n', [.. known, options.Table])));
        return [.. known.Where(name => name != options.Table)];
    }

    /// <summary>Returns the error; null if the script took effect.</summary>
    private async Task<string?> ChangeAsync(string script, CancellationToken cancel)
    {
        if (await RunAsync(script, cancel) is not { } refusal) return null;
        // Somebody has put something else into the table that is in the way, for example a chain of the same name at another hook.
        if (await RunAsync(NftablesScript.Delete(options.Table) + script, cancel) is { } other) return $"nft failed: {other}";
        LogReplaced(context.Logger, options.Name, options.Table, refusal);
        return null;
    }

    /// <summary>Returns why nft refuses the commands; null if they took effect.</summary>
    private async Task<string?> RunAsync(string script, CancellationToken cancel)
    {
        var start = new ProcessStartInfo(command[0], [.. command.Skip(1), "-f", "-"]);
        start.Environment["LC_ALL"] = "C"; // Its messages are compared below.
        try
        {
            var end = await LimitedRun.RunAsync(start, script, Limit, cancel);
            if (end.Code == 0) return null;
            var error = EventText.Printable(end.FirstError);
            if (error.Contains("Operation not permitted", StringComparison.Ordinal)
                || error.Contains("initialize Netlink socket", StringComparison.Ordinal))
                throw new IOException($"{NoPermission}. nft reported: {error}");
            return error;
        }
        catch (Win32Exception missing)
        {
            throw new IOException($"cannot start nft, which is in the Debian package nftables: {missing.Message}", missing);
        }
        catch (TimeoutException late)
        {
            throw new IOException($"nft {late.Message}", late);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Enforcer}: replaced the table {Table}, because an external change made nft reject new blocks. nft reported: {Refusal}")]
    private static partial void LogReplaced(ILogger logger, string enforcer, string table, string refusal);
}
