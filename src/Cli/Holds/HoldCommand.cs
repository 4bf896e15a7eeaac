using System.CommandLine;
using System.Text.Json;
using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif hold</c>: legal holds.</summary>
internal static class HoldCommand
{
    public static Command Create() => new Command(
        "hold",
        "Manage legal holds, which keep events beyond their retention and refuse their erasure (docs/operate/holds.md). " +
        "Changes require the role admin, and the same approvals as a domain change.")
    {
        Add(), List(), Lift(),
    }.WithExamples("massif hold add case-17 --since 90d", "massif hold ls", "massif hold lift case-17");

    private static Command Add()
    {
        var (name, json) = (Name(), Json());
        var since = PastTime.Option("--since", "Hold events from this time on, such as 90d or 2026-12-01T08:00:00Z.");
        since.Required = true;
        var until = PastTime.Option("--until", "Hold events before this time. Default: also all that arrive later.");
        var channel = Text("--channel", "NAME", "Hold only the events of this channel.");
        var reason = Text("--reason", "TEXT", "Why they are held. The history and the ledger record it permanently.");
        var period = Text(
            "--for", "PERIOD",
            "After this period, such as 90d or 7y, one administrator can lift the hold. " +
            $"Default: never, or {NewHold.SoleAdministratorPeriod} if the domain has only one. A tenant's own hold has at most " +
            "the period that the provider allows.");
        var command = new Command(
            "add",
            "Stop the deletion of the events whose arrival or @timestamp is in a period, until the hold is lifted. If they fill a " +
            "tenant's archive, its intake waits. Events that are already deleted do not come back.")
        {
            name, since, until, channel, reason, period, json, new TenantOption(),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var range = TimeRange.Of(parse);
            var start = range.Since!.Value > DateTimeOffset.UnixEpoch ? range.Since.Value : DateTimeOffset.UnixEpoch;
            var request = new NewHold(parse.GetValue(name)!, start)
            {
                Until = range.Until,
                Channel = parse.GetValue(channel),
                Reason = parse.GetValue(reason),
                For = parse.GetValue(period),
            };
            await session.ChangeHoldsAsync(new(request), cancel);
            var hold = await session.AwaitHoldAsync(request.Name, cancel);
            new SavedHolds(session).Add(hold);
            if (!parse.GetValue(json)) session.Show($"Hold {hold.Name} added. {DescribeLifting(hold)}");
            var (events, error) = await session.CountHeldAsync(hold, cancel);
            if (parse.GetValue(json)) session.Show(JsonOf(hold, session.Tenant, events));
            else if (events is not null) session.Show(Invariant($"Stored events that it covers, by arrival or @timestamp: {events:N0}."));
            if (error is not null) session.Say($"The hold is in effect, but its events could not be counted: {error}");
            if (session.Tenant == DomainTenant.DefaultName && session.Domain.PresentTenants().Skip(1).Any())
                session.Say("It covers only the tenant default. To hold the events of another tenant, add a hold with --tenant.");
            if (DescribeErasures(hold, session.Tenant) is { } warning) session.Say(warning);
        });
        return command.WithExamples(
            "massif hold add case-17 --since 90d --reason \"Subpoena of 3 January\"",
            "massif hold add audit --since 2026-01-01 --until 2026-07-01 --channel events --for 1y");
    }

    private static Command List()
    {
        var json = Json();
        var command = new Command("ls", "List the holds. The list is confirmed by f + 1 cores.")
        {
            json, new TenantOption(allowsAll: true),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var isAll = TenantOption.IsAll(parse);
            string[] heads = ["NAME", "CHANNEL", "SINCE", "UNTIL", "ADDED BY", "PROTECTED UNTIL", "REASON"];
            var table = new TextTable(isAll ? ["TENANT", .. heads] : heads);
            var (count, warnings) = (0, new List<string>());
            foreach (var tenant in session.ChosenTenants(isAll))
            {
                foreach (var hold in await session.ReadHoldsAsync(tenant.Name, cancel))
                {
                    count++;
                    if (DescribeErasures(hold, tenant.Name) is { } warning) warnings.Add(warning);
                    if (parse.GetValue(json)) session.Show(JsonOf(hold, tenant.Name));
                    else table.Row(isAll ? [tenant.Name, .. CellsOf(hold)] : CellsOf(hold));
                }
            }

            if (parse.GetValue(json)) return;
            if (count > 0) table.Print(parse);
            else session.Show("There are no holds. To add one: massif hold add NAME --since TIME");
            warnings.ForEach(session.Say);
        });
        return command.WithExamples("massif hold ls", "massif hold ls --json | jq .name");
    }

    private static Command Lift()
    {
        var (name, yes) = (Name(), Help.YesOption());
        var command = new Command(
            "lift",
            "End a hold. The cores then delete the events that only it has kept. While the hold is protected, this needs an " +
            "approval rule and the signatures of at least two administrators who were appointed before it, and writes a proposal.")
        {
            name, yes, new TenantOption(),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var hold = (await session.ReadHoldsAsync(cancel)).FirstOrDefault(one => one.Name == parse.GetValue(name))
                ?? throw Failure.NotDone($"There is no hold {parse.GetValue(name)}. See: massif hold ls");
            session.Say($"Once {hold.Name} is lifted, events beyond their retention or a size limit are deleted permanently.");
            session.Confirm(parse.GetValue(yes));
            await session.ChangeHoldsAsync(new(Lift: hold.Name), cancel);
            new SavedHolds(session).Remove(hold.Name);
            session.Show($"Hold {hold.Name} lifted.");
        });
        return command.WithExamples("massif hold lift case-17");
    }

    private static string DescribeLifting(LegalHold hold)
    {
        if (hold.Administrators.Count < 2) return $"Nobody can lift it before {TextOf(hold.ProtectedUntil)}.";
        var before = hold.ProtectedUntil is null ? "" : $" before {TextOf(hold.ProtectedUntil)}";
        var administrators = string.Join(", ", hold.Administrators.Select(one => one.Id));
        return $"Lifting it{before} takes at least two of these administrators, with their present keys: {administrators}.";
    }

    private static string? DescribeErasures(LegalHold hold, string tenant)
    {
        if (hold.EarlierErasures is not var (entries, events)) return null;
        var option = tenant == DomainTenant.DefaultName ? "" : $" --tenant {tenant}";
        return $"WARNING: {hold.Name} does not stop the erasures that were under way when it was added "
            + Invariant($"(ledger entries: {string.Join(", ", entries)}; events: {events:N0}). Those of their events that the ")
            + "cores do not refuse are deleted, and so are the ledger bodies of the alarms that quote them, and these quotes "
            + $"in the backlogs of outputs. See: massif erase status{option}";
    }

    private static Cell[] CellsOf(LegalHold hold) =>
    [
        hold.Name, hold.Channel ?? "all", TextOf(hold.Since), TextOf(hold.Until), hold.By,
        hold.ProtectedUntil is null ? "always" : TextOf(hold.ProtectedUntil), hold.Reason ?? "",
    ];

    private static string JsonOf(LegalHold hold, string tenant, long? events = null)
    {
        var json = JsonSerializer.SerializeToNode(hold, ApiJson.Options)!;
        json["tenant"] = tenant;
        if (events is not null) json["events"] = events;
        return json.ToJsonString(ApiJson.Options);
    }

    private static string TextOf(DateTimeOffset? time) => time is null ? "-" : Invariant($"{time:u}");

    private static Argument<string> Name() => new("NAME") { Description = "The name of the hold, such as case-17." };

    private static Option<bool> Json() => new("--json") { Description = "Print one JSON object per hold." };

    private static Option<string?> Text(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };
}
