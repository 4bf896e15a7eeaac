using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif archive losses</c> and <c>massif archive write-off</c>.</summary>
internal static class LossCommands
{
    private const string HasMore = "More history is lost. The older ranges are listed once these are repaired or written off.";

    public static Command CreateLosses()
    {
        var compare = new Option<bool>("--compare")
        {
            Description = "First have the cores compare their cold objects with the store, as they do every hour. Requires the role admin.",
        };
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var command = new Command(
            "losses",
            "List the history that is lost within its retention: cold objects and seals that are missing or altered, and gaps and " +
            "damaged blocks that fewer than f + 1 cores can fill. It also lists the losses that have been written off.\n\n" +
            "Exit status:\n0: No loss is open.\n1: A loss is open, the cold tier fails, or too few cores responded.\n" +
            "2: Invalid arguments or configuration.")
        {
            compare, json, new TenantOption(),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            if (parse.GetValue(compare)) await session.CompareColdStoreAsync(cancel);
            var losses = await session.ReadLossesAsync(tenant: null, cancel);
            var open = losses.Open;
            if (open.Count == 0) await session.RequireColdAccessAsync(cancel);
            var writeOffs = await session.ReadWriteOffsAsync(cancel);
            if (parse.GetValue(json)) session.Show(ApiJson.Write(new Listing(open, writeOffs, losses.HasMore)));
            else if (open.Count + writeOffs.Count == 0) session.Show("No history is lost.");
            else Print(parse, open, writeOffs);
            if (losses.HasMore) session.Say(HasMore);
            if (open.Count > 0 && session.Tenant == DomainTenant.DefaultName) await NameTenantsAsync(session, cancel);
            return open.Count == 0 ? ExitCodes.Ok : ExitCodes.Failed;
        });
        return command.WithExamples("massif archive losses", "massif archive losses --compare --json");
    }

    public static Command CreateWriteOff()
    {
        var reason = new Option<string>("--reason")
        {
            Description = "Why the history is lost. The decision records it.",
            HelpName = "TEXT",
            Required = true,
        };
        reason.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var text }] && WriteOffRequest.CheckReason(text) is { } error)
                result.AddError($"--reason: {error}.");
        });
        var merge = new Option<bool>("--merge")
        {
            Description = "Write off one range for each channel, if the losses are too many. This also accepts any later loss of the " +
                "history between them.",
        };
        var yes = Help.YesOption();
        var command = new Command(
            "write-off",
            "Accept that the history which \"massif archive losses\" lists as open is lost, so that status, check and backups succeed " +
            "again. The cores first compare their cold objects with the store. Searches then skip what cannot be read, and name its " +
            "period. Nothing is deleted, and events that come back are found again. It requires the role admin. " +
            "A run covers about 256 ranges, and exits with 1 if more remain. With --tenant all, it writes off each range in " +
            "every tenant, also in those that have not lost it.")
        {
            reason, merge, yes, new TenantOption(allowsAll: true),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            if (session.Domain.CopyFor is not null) throw Failure.NotDone("A write-off needs a key of the provider.");
            var tenant = TenantOption.IsAll(parse) || session.Domain.Tenants.Count == 0 ? null : session.Tenant;
            session.Enter(DomainTenant.DefaultName); // The decision is the provider's, and each of its losses names the tenant.
            await session.CompareColdStoreAsync(cancel);
            var losses = await session.ReadLossesAsync(tenant, cancel);
            var ranges = parse.GetValue(merge) ? LossOperations.MergeByChannel(losses.Open) : losses.Open;
            var open = LossOperations.Confine(ranges, tenant);
            if (open.Count == 0)
            {
                session.Show($"No loss is open{(tenant is null ? "" : $" in the tenant {tenant}")}, so nothing was written off.");
                await NameTenantsAsync(session, cancel);
                return;
            }

            Print(parse, open, []);
            if (losses.HasMore) session.Say(HasMore);
            await WarnOfLimitAsync(session, open.Count, cancel);
            session.Confirm(parse.GetValue(yes));
            await session.WriteOffAsync(open, parse.GetValue(reason)!, cancel);
            var remaining = await session.AwaitWrittenOffAsync(open, tenant, cancel);
            session.Show(string.Create(CultureInfo.InvariantCulture, $"Losses written off: {open.Count}."));
            if (remaining.Describe() is { } more) throw Failure.NotDone($"The write-off is recorded, but more {more}. Repeat the command.");
            if (!remaining.IsKnown) throw Failure.NotDone("The write-off is recorded, but too few cores have listed what remains.");
            await NameTenantsAsync(session, cancel);
        });
        return command.WithExamples(
            "massif archive write-off --reason \"A lifecycle rule deleted them\" --dry-run",
            "massif archive write-off --reason \"A lifecycle rule deleted them\"");
    }

    private static async Task NameTenantsAsync(DomainSession session, CancellationToken cancel)
    {
        if (session.Domain.Tenants.Count == 0 || session.IsRestricted) return;
        if (await session.ListTenantsWithLossesAsync(cancel) is [_, ..] names)
            session.Say($"Tenants with open losses include: {string.Join(", ", names)}. Choose one with --tenant.");
    }

    private static async Task WarnOfLimitAsync(DomainSession session, int added, CancellationToken cancel)
    {
        var excess = (await session.ReadWriteOffsAsync(cancel)).Count + added - LossApi.MaxWriteOffs;
        if (excess <= 0) return;
        session.Say(string.Create(
            CultureInfo.InvariantCulture,
            $"A domain stores {LossApi.MaxWriteOffs:N0} write-offs, so this drops up to {excess} of the oldest. " +
            $"Their losses are open again, unless they have expired. With --merge, fewer are needed."));
    }

    private static void Print(ParseResult parse, IReadOnlyList<HistoryLoss> open, IReadOnlyList<WriteOff> writeOffs)
    {
        var table = new TextTable("STATE", "CHANNEL", "EVENTS", "FROM", "TO", "POSITIONS", "REASON");
        foreach (var loss in open) Add("lost", loss, "");
        foreach (var one in writeOffs) Add("written off", one.Loss, one.By.Length == 0 ? "" : $"{one.Reason} ({one.By})");
        table.Print(parse);

        void Add(string state, HistoryLoss loss, string reason) => table.Row(
            state,
            loss.Channel switch { "" => "(shared)", HistoryLoss.AllChannels => "(all)", HistoryLoss.Seals => "(seals)", var name => name },
            loss.Events?.ToString(CultureInfo.InvariantCulture) ?? "-",
            loss.Since.ToString("u", CultureInfo.InvariantCulture),
            loss.Until.ToString("u", CultureInfo.InvariantCulture),
            loss.Last == 0 ? "-" : string.Create(CultureInfo.InvariantCulture, $"{loss.First}-{loss.Last}"),
            reason);
    }

    private sealed record Listing(IReadOnlyList<HistoryLoss> Open, IReadOnlyList<WriteOff> WrittenOff, bool HasMore);
}
