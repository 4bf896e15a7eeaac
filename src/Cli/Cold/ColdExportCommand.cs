using System.CommandLine;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Archive.Search;

namespace Massif.Cli;

/// <summary><c>massif cold export</c>.</summary>
internal static class ColdExportCommand
{
    private const string Unvouched = ",\"massif.unvouched\":true}";

    public static Command Create()
    {
        var options = new OfflineColdOptions();
        var selection = new ExportSelection();
        var command = new Command(
            "export",
            "Print the events in a cold store as JSON, one per line, oldest object first. It needs no domain. Events for which f + 1 "
            + "cores have not signed get the field massif.unvouched, and may be printed twice.\n\nExit status:\n"
            + "0: All matching events were printed.\n1: An object or the store cannot be read.\n2: Invalid arguments.")
        {
            new Option<bool>("--json") { Description = "Has no effect, because the output is always JSON." },
        };
        selection.AddTo(command);
        options.AddTo(command);
        command.SetAction(async (parse, cancel) =>
        {
            var question = selection.Read(parse);
            using var store = await options.OpenAsync(parse, cancel);
            return await RunAsync(parse, store, question, cancel);
        });
        return command.WithExamples("massif cold export --store /mnt/cold --key cold.key \"source.ip == 10.0.0.5\" --since 400d");
    }

    private static async Task<int> RunAsync(
        ParseResult parse, OfflineColdStore store, SearchQuestion question, CancellationToken cancel)
    {
        var inventory = store.CreateInventory(readsAll: false);
        var events = inventory.OpenEvents();
        var output = PipeOutput.Of(parse);
        var findings = new ColdFindings();
        var printed = new PrintedPositions();
        var domain = default(string);
        var unvouched = 0L;
        var hasMatch = false;
        await foreach (var found in inventory.ScanAsync(cancel))
        {
            findings.Add(found);
            if (found.Entry is not { } stored || stored.LastTime < question.Since || stored.FirstTime >= question.Until) continue;
            var (period, entry) = store.Judge(found);
            domain ??= period.Domain;
            if (domain != period.Domain)
                throw Failure.NotDone($"{store.Url} has several domains under these keys. Choose one with --name.");
            if (!period.IsVouched) unvouched++;
            try
            {
                foreach (var (first, last) in period.IsVouched ? printed.FindNew(period) : [(entry.First, entry.Last)])
                    events.Export(entry, question with { First = first, Last = last }, json => Write(json, period.IsVouched), cancel);
                if (period.IsVouched) printed.Add(period);
            }
            catch (InvalidDataException damage)
            {
                findings.Add(new(found.Name, FoundKind.Unreadable) { Cause = damage.Message });
            }
        }

        store.RequireNotEmpty(parse, inventory);
        findings.Print(parse);
        if (!hasMatch) parse.InvocationConfiguration.Error.WriteLine("0 events match. For the times in the store, run: massif cold ls");
        if (unvouched > 0) parse.InvocationConfiguration.Error.WriteLine(ColdCommand.DescribeUnvouched(unvouched, store));
        return findings.HasUnreadable || !findings.Has(FoundKind.Events) ? ExitCodes.Failed : ExitCodes.Ok;

        void Write(byte[] bytes, bool isVouched)
        {
            hasMatch = true;
            var json = Encoding.UTF8.GetString(bytes);
            output.WriteLine(Output.Json(parse, isVouched ? json : json[..^1] + Unvouched));
        }
    }

    /// <summary>The positions that have been printed. Two objects have the same events if cores have cut them differently.</summary>
    private sealed class PrintedPositions
    {
        private readonly Dictionary<(string? Origin, string Channel), List<(ulong First, ulong Last)>> _runs = [];

        public List<(ulong First, ulong Last)> FindNew(ColdPeriod period)
        {
            var ranges = new List<(ulong First, ulong Last)>();
            var next = period.First;
            foreach (var (first, last) in RunsOf(period).Where(run => run.First <= period.Last).Order())
            {
                if (first > next) ranges.Add((next, first - 1));
                next = Math.Max(next, last + 1);
            }

            if (next <= period.Last) ranges.Add((next, period.Last));
            return ranges;
        }

        public void Add(ColdPeriod period)
        {
            var runs = RunsOf(period);
            if (runs is [.., var (first, last)] && period.First <= last + 1 && period.Last >= first)
                runs[^1] = (Math.Min(first, period.First), Math.Max(last, period.Last));
            else
                runs.Add((period.First, period.Last));
        }

        private List<(ulong First, ulong Last)> RunsOf(ColdPeriod period)
        {
            _runs.TryAdd((period.Origin, period.Channel), []);
            return _runs[(period.Origin, period.Channel)];
        }
    }
}
