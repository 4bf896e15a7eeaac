using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif rules ls</c>: the rules that hold.</summary>
internal static class ListCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var (domain, json) = (OperatorAccess.DomainOption(), LoadedRules.JsonOption("Print one JSON object per rule."));
        var command = new Command("ls", "List the domain's rules. Without a domain, the command lists the built-in rules.")
        {
            domain, json, new TenantOption(allowsAll: true),
        };
        command.SetAction(async (parse, cancel) =>
        {
            using var session = !DomainRules.HasDomain(parse) ? null
                : await OperatorAccess.OpenSessionAsync(parse, DomainLocation.Of(parse), FailureKind.NotDone, cancel);
            var text = session is null ? DomainRules.Included(parse) : await RuleOperations.ReadAsync(session, cancel);
            var switches = session is null or { UsesSharedRules: true } ? []
                : await TuningOperations.FindDisabledAsync(session, cancel) ?? throw session.Unknown("the disabled rules");
            var isAll = session is not null && TenantOption.IsAll(parse);
            var listing = new RuleListing(parse, parse.GetValue(json), hasTenants: isAll || session?.TenantRules is not null);
            listing.Add(session?.Tenant ?? DomainTenant.DefaultName, LoadedRules.Parse(text), session?.TenantRules, switches);
            if (isAll && session!.TenantRules is null) await AddTenantsAsync(session, listing, cancel);
            if (parse.GetValue(json)) return;
            listing.Print();
            if (session?.TenantRules is not null || text == ShippedRules.Text) return;
            if (new RuleUpgrade(text, ShippedRules.Text) is { IsAvailable: true } upgrade)
            {
                await parse.InvocationConfiguration.Output.WriteLineAsync(
                    $"Built-in rules are available: {upgrade.Added.Count} new, {upgrade.Updated.Count} updated. See: massif rules upgrade"
                    + (session?.UsesSharedRules == true ? " --shared" : ""));
            }
        });
        return command.WithExamples("massif rules ls", "massif rules ls --json | jq -r .rule");
    }

    private static async Task AddTenantsAsync(DomainSession session, RuleListing listing, CancellationToken cancel)
    {
        TenantRuleFiles? files = null;
        foreach (var tenant in session.Domain.PresentTenants().Where(tenant => !tenant.IsDefault))
        {
            var cores = session.Cores.In(tenant.Name);
            files = await TenantRuleFiles.ReadAsync(cores, cancel, files) ?? throw session.Unknown($"the rules of {tenant.Name}");
            var disabled = await cores.QueryAsync(TuningApi.Disabled, Empty.Value, cancel) ?? throw session.Unknown("the disabled rules");
            listing.Add(tenant.Name, LoadedRules.Parse(files.File), files, disabled.At(session.Time.GetUtcNow()));
        }
    }
}

/// <summary>The rules of one or several tenants, as a table or as JSON.</summary>
internal sealed class RuleListing(ParseResult parse, bool isJson, bool hasTenants)
{
    private readonly TextTable _table = hasTenants
        ? new("TENANT", "RULE", "ORIGIN", "SEVERITY", "STATE", "ATT&CK", "TITLE")
        : new("RULE", "SEVERITY", "STATE", "ATT&CK", "TITLE");

    public void Add(string tenant, RuleSet rules, TenantRuleFiles? files, IReadOnlyDictionary<string, RuleSwitch> switches)
    {
        foreach (var rule in rules.Rules.Select(rule => rule.Definition))
        {
            var severity = YamlMap.Word(rule.Severity);
            var (id, version, attack, title) = (rule.Id, rule.Version, AttackIds.Current(rule.Attack), rule.Title);
            var disabled = switches.TryGetValue(id, out var off) ? new { off.Since, off.Until, off.By, off.Reason } : null;
            var (schedule, enabled, origin) = (rule.Schedule, off is null, OriginOf(id, files));
            var state = off is null ? "enabled" : off.Until is { } end ? $"disabled until {end:u}" : "disabled";
            if (schedule is not null) state += $", every {YamlMap.DurationText(TimeSpan.FromSeconds(schedule.EverySeconds))}";
            var colored = new Cell(severity, Output.ColourOf(severity));
            if (isJson && hasTenants)
                Print(new { rule = id, version, severity, attack, title, id, enabled, disabled, schedule, tenant, origin });
            else if (isJson)
                Print(new { rule = id, version, severity, attack, title, id, enabled, disabled, schedule });
            else if (hasTenants)
                _table.Row(tenant, id, origin, colored, state, string.Join(", ", attack), title);
            else
                _table.Row(id, colored, state, string.Join(", ", attack), title);
        }
    }

    public void Print() => _table.Print(parse);

    private static string OriginOf(string id, TenantRuleFiles? files) =>
        files is null ? "own" : !files.OwnIds.Contains(id) ? "shared" : files.SharedIds.Contains(id) ? "override" : "own";

    private void Print<T>(T row)
        where T : notnull => Output.PrintJson(parse, row);
}
