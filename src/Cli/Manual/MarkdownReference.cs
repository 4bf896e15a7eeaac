using System.Text.RegularExpressions;

namespace Massif.Cli;

/// <summary>Prints <c>docs/reference/cli.md</c>.</summary>
internal sealed partial class MarkdownReference(TextWriter output)
{
    private const int Width = 140;

    // Many commands have these, so they are described once and named in their synopses.
    private const string TenantLabel = "--tenant NAME";
    private const string TimeoutLabel = "--timeout N";
    private const string AllTenantsLabel = "--tenant NAME|all", CommentLabel = "--text TEXT", JsonLabel = "--json";

    // The common exit statuses include it.
    private static readonly (string Label, string Text) InvalidArguments = ("2", "Invalid arguments.");

    // A shorter description is repeated, because a link to it would save nothing.
    private const int ShortestShared = 30;

    private readonly Dictionary<(string Label, string Text), CommandPage> _firstUses = [];

    /// <summary>Prints the reference for all commands.</summary>
    public void Write(CommandPage root)
    {
        output.WriteLine("# Command-line reference");
        Block(["<!-- Generated from the help text in src/Cli. To update: ./massif help --markdown > docs/reference/cli.md -->"]);
        Body(root, "##", commonStatus: []);
        Block(["## Conventions"]);
        foreach (var paragraph in Conventions.Paragraphs) Prose(paragraph);
        Prose("A command lists only the exit statuses whose meaning differs from those at the top of this page.");
        Block(["## Common options"]);
        List(
            $"Most commands accept `{DomainLocation.OptionName}`. A synopsis shows which of the other options apply.",
            [
                ($"`{DomainLocation.OptionName} DIR`", DomainLocation.Help),
                ($"`{TenantLabel}`", TenantOption.CommonHelp),
                ($"`{TimeoutLabel}`", OperatorAccess.TimeoutHelp),
                ($"`{CommentLabel}`", "Comment to record. Also --reason."),
                ($"`{JsonLabel}`", "Print one JSON object, or one per line for each item of a list."),
                ("`-y, --yes`", Help.SkipsPrompt),
            ]);
        var others = root.Tree.Where(page => page.IsRunnable && !HasDomain(page)).Select(page => $"`{NameBelowRoot(page)}`");
        Block(TextWrap.Prose($"These commands have no `{DomainLocation.OptionName}`: {string.Join(", ", others)}.", Width));
        foreach (var page in root.Groups.SelectMany(group => group.Pages).SelectMany(command => command.Tree))
        {
            Block([$"{(page.Path.Split(' ').Length == 2 ? "##" : "###")} {page.Path}"]);
            Body(page, null, root.ExitStatus.Append(InvalidArguments));
        }
    }

    /// <summary>Formats options and quoted commands as code, links pages of the manual, and escapes everything else.</summary>
    private static string Inline(string text) => Markup().Replace(text, match => match switch
    {
        _ when match.Groups["code"] is { Success: true } code => $"`{code.Value}`",
        _ when match.Groups["page"] is { Success: true } page => $"[{match.Value}](../{page.Value})",
        _ => $"\\{match.Value}",
    });

    [GeneratedRegex("""
        "(?<code>massif\ [^"]*)" | (?<![\w-])(?<code>--[a-z-]*|\$[A-Z_]+) | docs/(?<page>[\w/-]+\.md) | [*<\[|\\]
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Markup();

    [GeneratedRegex(@"^Print (one JSON object( per [a-z]+( [a-z]+)?)?|the (result|summary) as (one JSON object|JSON))\.$")]
    private static partial Regex UsualJson();

    private void Body(CommandPage page, string? groupHeading, IEnumerable<(string Label, string Text)> commonStatus)
    {
        foreach (var paragraph in page.Paragraphs)
        {
            if (CommandPage.IsVerbatim(paragraph)) Block(["```text", .. paragraph.Split('\n').Select(line => line[2..]), "```"]);
            else Prose(paragraph);
        }

        var options = page.Options.Where(option => option.Text != DomainLocation.Help).ToList();
        var hasTenant = options.RemoveAll(option => option.Text == TenantOption.Help) > 0;
        var hasDryRun = options.RemoveAll(option => option.Text == Confirmation.DryRunHelp) > 0;
        var hasYes = options.RemoveAll(option => option.Text is Help.SkipsPrompt or Help.NeverPrompts) > 0;
        var hasTimeout = options.RemoveAll(option => option.Text == OperatorAccess.TimeoutHelp) > 0;
        var hasAllTenants = options.RemoveAll(option => option.Text == "The tenant, or all.") > 0;
        var hasComment = options.RemoveAll(option => option.Text == "Comment to record.") > 0;
        var hasJson = options.RemoveAll(option => option.Label == JsonLabel && UsualJson().IsMatch(option.Text)) > 0;
        string?[] parts =
        [
            hasAllTenants ? AllTenantsLabel : hasTenant ? TenantLabel : null,
            hasComment ? CommentLabel : null,
            hasJson ? JsonLabel : null,
            hasDryRun ? Confirmation.DryRun : null,
            hasYes ? Confirmation.Yes : null,
            hasTimeout ? TimeoutLabel : null,
            options.Count > 0 ? "OPTIONS" : null,
        ];
        var others = string.Concat(parts.OfType<string>().Select(part => $" [{part}]"));

        // A command that only groups others is described by its subcommands.
        if (page.IsRoot || page.IsRunnable)
            Block(["```text", page.Synopsis.First().Replace(" [OPTIONS]", others, StringComparison.Ordinal), "```"]);
        SharedList(page, null, page.Arguments.Concat(options).Select(one => ($"`{one.Label}`", one.Text)));
        List("Environment variables:", page.Variables.Select(variable => ($"`{variable.Label}`", variable.Text)));
        SharedList(page, "Exit status:", page.ExitStatus.Except(commonStatus));

        // The synopsis or a subcommand shows these.
        var repeated = page.IsRoot ? [] : page.Tree.Skip(1).SelectMany(below => below.Examples).Append((Line: page.Path, Remark: ""));
        var examples = page.Examples.Except(repeated).SelectMany(example =>
            TextWrap.Command(example.Line, Width).Prepend($"# {example.Remark}").Skip(example.Remark.Length > 0 ? 0 : 1)).ToList();
        if (examples.Count > 0 && (page.IsRoot || page.IsRunnable)) Block(["```sh", .. examples, "```"]);
        foreach (var (title, pages) in page.Groups)
        {
            if (groupHeading is null)
            {
                // Their descriptions follow directly.
                var links = string.Join(", ", pages.Select(child => LinkTo(child, child.Name)));
                Block(TextWrap.Prose($"Subcommands: {links}.", Width));
                continue;
            }

            Block([$"{groupHeading} {title}"]);
            List(null, pages.Select(child => (LinkTo(child, child.Name), child.Summary)));
        }
    }

    private static string LinkTo(CommandPage page, string text) => $"[`{text}`](#{page.Path.Replace(' ', '-')})";

    private static string NameBelowRoot(CommandPage page) => page.Path.Split(' ', 2)[^1];

    private static bool HasDomain(CommandPage page) => page.Options.Any(option => option.Names.Contains(DomainLocation.OptionName));

    private static string Item(string label, string text) => $"- {label}: {Inline(text)}";

    /// <summary>Prints a list, and links to an earlier command for the entries that it has too.</summary>
    private void SharedList(CommandPage page, string? heading, IEnumerable<(string Label, string Text)> entries)
    {
        var rows = entries.ToLookup(row => row.Text.Length < ShortestShared || _firstUses.TryAdd(row, page) ? page : _firstUses[row]);
        var links = rows.Where(same => same.Key != page).Select(same =>
            $"- {string.Join(", ", same.Select(row => row.Label))}: See {LinkTo(same.Key, NameBelowRoot(same.Key))}.");
        Items(heading, [.. rows[page].Select(row => Item(row.Label, row.Text)), .. links]);
    }

    private void List(string? heading, IEnumerable<(string Label, string Text)> entries) =>
        Items(heading, [.. entries.Select(entry => Item(entry.Label, entry.Text))]);

    private void Items(string? heading, string[] items)
    {
        if (items.Length == 0) return;
        if (heading is not null) Block([heading]);
        Block(items);
    }

    private void Prose(string text) => Block(TextWrap.Prose(Inline(text), Width));

    private void Block(IEnumerable<string> lines)
    {
        output.WriteLine();
        foreach (var line in lines) output.WriteLine(line);
    }
}
