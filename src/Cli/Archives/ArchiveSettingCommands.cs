using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif archive set</c> and <c>show</c>: the retention and the cold store of the domain.</summary>
internal static class ArchiveSettingCommands
{
    public static Command CreateShow()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var command = new Command(
            "show",
            "Show the retention and the cold store of the domain, and the effective settings that each core reports. A core keeps " +
            "more than the domain if its node.yaml says so, and a store there overrides the domain's.")
        {
            json,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var overview = ArchiveOverview.Of(session.Domain, await session.Cores.GetStatusAsync(cancel));
            if (parse.GetValue(json)) session.Show(ApiJson.Write(overview));
            else session.Print(new(ArchiveSettingLines.Of(overview)));
        });
        return command.WithExamples("massif archive show");
    }

    public static Command CreateSet()
    {
        var options = new EditOptions();
        var force = new Option<bool>("--force")
        {
            Description = "Continue although up to f cores cannot use a new store or report a longer retention under Object " +
                "Lock, or although the store has older objects of this domain, which are then deleted.",
        };
        var (json, yes) = (PlanOption(), Help.YesOption());
        var command = new Command(
            "set",
            "Change the cold store of the cores. New and replaced cores get the same settings and keys. " +
            "Settings without an option stay as they are; the first run starts from the longest retention of any core, and the store " +
            "that they share. The cores first try a new store, and count what the change would delete. The change starts a new epoch. " +
            "For the retention, see \"massif retention set\".\n\n" +
            "Exit status:\n0: The domain has these settings.\n1: It was not changed.\n2: Invalid arguments or configuration.\n" +
            "6: The change is a proposal that needs more signatures.");
        foreach (var option in options.All.Concat([force, json, yes, Confirmation.DryRunOption()])) command.Add(option);
        command.Bind((parse, session, cancel) => RunAsync(
            session, new(session, options.Read(parse), parse.GetValue(force)) { Tenant = DomainTenant.DefaultName },
            parse.GetValue(json), _ => parse.GetValue(yes), cancel));
        return command.WithExamples("massif archive set --cold s3://logs/massif --cold-key cold.key --object-lock");
    }

    /// <summary>Makes the option that prints a change as JSON.</summary>
    public static Option<bool> PlanOption() =>
        new("--json") { Description = "Print the settings and their effect on each core as one JSON object." };

    /// <summary>Shows what a change means for each core, and makes it. It prompts unless <paramref name="isAgreed"/> holds.</summary>
    public static async Task RunAsync(
        DomainSession session, ArchiveChange change, bool isJson, Func<ArchivePlan, bool> isAgreed, CancellationToken cancel)
    {
        var plan = await change.PlanAsync(cancel);
        if (isJson) session.Show(ApiJson.Write(plan));
        Tell(ArchiveSettingLines.Of(plan));
        Tell((await change.ApplyAsync(plan, isAgreed(plan), isQuiet: isJson, cancel)).Lines);

        void Tell(IEnumerable<string> lines)
        {
            foreach (var line in lines)
            {
                if (isJson) session.Say(line);
                else session.Show(line);
            }
        }
    }

    private sealed class EditOptions
    {
        private readonly Option<string?> _url = Text("--cold", "URL", "The cold store: s3://BUCKET/PREFIX or a file URL.");
        private readonly Option<bool> _noCold = new("--no-cold") { Description = "Stop using the cold store and its objects." };
        private readonly Option<string?> _key =
            Text("--cold-key", "FILE", "The key for new objects, as 64 hexadecimal digits. The previous one becomes an old key.");

        private readonly Option<string[]> _oldKeys =
            new("--old-cold-key") { Description = "A key that only decrypts. Repeatable.", HelpName = "FILE" };

        private readonly Option<string[]> _removedKeys =
            new("--remove-cold-key") { Description = "Remove an old key whose objects have expired. Repeatable.", HelpName = "ID" };

        private readonly Option<string?> _endpoint = Text("--endpoint", "URL", "The S3 server, if it is not AWS.");
        private readonly Option<string?> _region = Text("--region", "NAME", "The region of the bucket.");
        private readonly Option<bool> _pathStyle =
            new("--path-style") { Description = "Put the bucket in the path of requests. Turn it off with --path-style false." };

        private readonly Option<bool> _objectLock =
            new("--object-lock") { Description = "Lock objects for their retention. Turn it off with --object-lock false." };

        public IEnumerable<Option> All =>
            [_url, _noCold, _key, _oldKeys, _removedKeys, _endpoint, _region, _pathStyle, _objectLock];

        public ArchiveEdit Read(ParseResult parse) => new()
        {
            Url = parse.GetValue(_url),
            RemovesStore = parse.GetValue(_noCold),
            Key = parse.GetValue(_key) is { } file ? ReadKey(file) : null,
            OldKeys = [.. (parse.GetValue(_oldKeys) ?? []).Select(ReadKey)],
            RemovedKeys = parse.GetValue(_removedKeys) ?? [],
            Endpoint = parse.GetValue(_endpoint) is { } endpoint
                ? S3Syntax.EndpointOf(endpoint) ?? throw Failure.Invalid($"--endpoint must be {S3Syntax.EndpointFormat}.")
                : null,
            Region = parse.GetValue(_region),
            PathStyle = IfGiven(parse, _pathStyle),
            ObjectLock = IfGiven(parse, _objectLock),
        };

        private static Option<string?> Text(string name, string value, string description) =>
            new(name) { Description = description, HelpName = value };

        private static bool? IfGiven(ParseResult parse, Option<bool> flag) =>
            parse.GetResult(flag) is { Implicit: false } ? parse.GetValue(flag) : null;

        private static byte[] ReadKey(string file)
        {
            try
            {
                return ColdKeys.ReadFile(file);
            }
            catch (Exception failure) when (failure is IOException or ArgumentException)
            {
                throw Failure.Invalid($"Nothing was changed: {failure.Message}.");
            }
        }
    }
}
