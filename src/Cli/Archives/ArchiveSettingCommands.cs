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
        var json = new Option<bool>("--json") { Description = "Print the settings and their effect on each core as one JSON object." };
        var yes = Help.YesOption();
        var command = new Command(
            "set",
            "Change how long the cores keep events, and their cold store. New and replaced cores get the same settings and keys. " +
            "Settings without an option stay as they are; the first run starts from the longest retention of any core, and the store " +
            "that they share. The cores first try a new store, and count what the change would delete. The change starts a new epoch.\n\n" +
            "Exit status:\n0: The domain has these settings.\n1: It was not changed.\n2: Invalid arguments or configuration.\n" +
            "6: The change is a proposal that needs more signatures.");
        foreach (var option in options.All.Concat([force, json, yes, Confirmation.DryRunOption()])) command.Add(option);
        command.Bind(async (parse, session, cancel) =>
        {
            var change = new ArchiveChange(session, options.Read(parse), parse.GetValue(force));
            var plan = await change.PlanAsync(cancel);
            var isJson = parse.GetValue(json);
            if (isJson) session.Show(ApiJson.Write(plan));
            Tell(ArchiveSettingLines.Of(plan));
            Tell((await change.ApplyAsync(plan, parse.GetValue(yes), isQuiet: isJson, cancel)).Lines);

            void Tell(IEnumerable<string> lines)
            {
                foreach (var line in lines)
                {
                    if (isJson) session.Say(line);
                    else session.Show(line);
                }
            }
        });
        return command.WithExamples(
            "massif archive set --days 400 --cold s3://logs/massif --cold-key cold.key --object-lock",
            "massif archive set --channel debug --days 3 --dry-run  # show what it would delete");
    }

    private sealed class EditOptions
    {
        private readonly Option<int?> _days = new("--days") { Description = "Keep events for N days.", HelpName = "N" };
        private readonly Option<string?> _channel = Text("--channel", "NAME", "Apply --days only to this channel's new events.");
        private readonly Option<bool> _default = new("--default") { Description = "With --channel, remove its own retention." };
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
            [_days, _channel, _default, _url, _noCold, _key, _oldKeys, _removedKeys, _endpoint, _region, _pathStyle, _objectLock];

        public ArchiveEdit Read(ParseResult parse) => new()
        {
            Days = parse.GetValue(_days),
            Channel = parse.GetValue(_channel),
            ResetsChannel = parse.GetValue(_default),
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
