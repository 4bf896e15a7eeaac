using System.Text.RegularExpressions;

namespace Massif.Cli;

/// <summary>Prints <c>docs/reference/cli.md</c>.</summary>
internal sealed partial class MarkdownReference(TextWriter output)
{
    private const int Width = 140;

    // Most commands have it, so it is described once and named in their synopses.
    private const string DomainOption = $"{DomainLocation.OptionName} DIR";
    private const string TenantLabel = "--tenant NAME";
    private const string TimeoutLabel = "--timeout N";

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
        Prose("A command lists only the exit statuses whose meaning differs from the table above.");
        Table(
            "Common option",
            [
                ($"`{DomainOption}`", DomainLocation.Help),
                ($"`{TenantLabel}`", TenantOption.CommonHelp),
                ($"`{TimeoutLabel}`", OperatorAccess.TimeoutHelp),
                ("`-y, --yes`", Help.SkipsPrompt),
            ]);
        foreach (var page in root.Groups.SelectMany(group => group.Pages).SelectMany(command => command.Tree))
        {
            Block([$"{(page.Path.Split(' ').Length == 2 ? "##" : "###")} {page.Path}"]);
            Body(page, null, root.ExitStatus);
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

    private void Body(CommandPage page, string? groupHeading, IEnumerable<(string Label, string Text)> commonStatus)
    {
        foreach (var paragraph in page.Paragraphs)
        {
            if (CommandPage.IsVerbatim(paragraph)) Block(["```text", .. paragraph.Split('\n').Select(line => line[2..]), "```"]);
            else Prose(paragraph);
        }

        var options = page.Options.Where(option => option.Text != DomainLocation.Help).ToList();
        var hasDomain = options.Count < page.Options.Count;
        var hasTenant = options.RemoveAll(option => option.Text == TenantOption.Help) > 0;
        var hasDryRun = options.RemoveAll(option => option.Text == Confirmation.DryRunHelp) > 0;
        var hasYes = options.RemoveAll(option => option.Text is Help.SkipsPrompt or Help.NeverPrompts) > 0;
        var hasTimeout = options.RemoveAll(option => option.Text == OperatorAccess.TimeoutHelp) > 0;
        string?[] parts =
        [
            hasDomain ? DomainOption : null,
            hasTenant ? TenantLabel : null,
            hasDryRun ? Confirmation.DryRun : null,
            hasYes ? Confirmation.Yes : null,
            hasTimeout ? TimeoutLabel : null,
            options.Count > 0 ? "OPTIONS" : null,
        ];
        var others = string.Join(' ', parts.OfType<string>().DefaultIfEmpty(DomainOption).Select(part => $"[{part}]"));
        Block(["```text", .. page.Synopsis.Select(line => line.Replace("[OPTIONS]", others, StringComparison.Ordinal)), "```"]);
        SharedTable(page, "Parameter", "", page.Arguments.Concat(options).Select(one => ($"`{one.Label}`", one.Text)));
        Table("Environment variable", page.Variables.Select(variable => ($"`{variable.Label}`", variable.Text)));
        SharedTable(page, "Exit status", "Exit status ", page.ExitStatus.Except(commonStatus));

        // The synopsis or a subcommand shows these.
        var repeated = page.IsRoot ? [] : page.Tree.Skip(1).SelectMany(below => below.Examples).Append((Line: page.Path, Remark: ""));
        var examples = page.Examples.Except(repeated).SelectMany(example =>
            TextWrap.Command(example.Line, Width).Prepend($"# {example.Remark}").Skip(example.Remark.Length > 0 ? 0 : 1)).ToList();
        if (examples.Count > 0) Block(["```sh", .. examples, "```"]);
        foreach (var (title, pages) in page.Groups)
        {
            if (groupHeading is null)
            {
                Block([.. pages.Select(child => $"- {LinkTo(child, child.Name)}")]); // Their descriptions follow directly.
                continue;
            }

            Block([$"{groupHeading} {title}"]);
            Table("Command", pages.Select(child => (LinkTo(child, child.Name), child.Summary)));
        }
    }

    private static string LinkTo(CommandPage page, string text) => $"[`{text}`](#{page.Path.Replace(' ', '-')})";

    /// <summary>Prints a table, and links to an earlier command for the rows that it has too.</summary>
    private void SharedTable(CommandPage page, string heading, string prefix, IEnumerable<(string Label, string Text)> entries)
    {
        var rows = entries.ToLookup(row => row.Text.Length < ShortestShared || _firstUses.TryAdd(row, page) ? page : _firstUses[row]);
        Table(heading, rows[page]);
        foreach (var same in rows.Where(same => same.Key != page))
        {
            var link = LinkTo(same.Key, same.Key.Path.Split(' ', 2)[^1]);
            Block([$"{prefix}{string.Join(", ", same.Select(row => row.Label))}: see {link}."]);
        }
    }

    private void Table(string heading, IEnumerable<(string Label, string Text)> entries)
    {
        var rows = entries.Select(entry => $"| {entry.Label} | {Inline(entry.Text)} |").ToList();
        if (rows.Count > 0) Block([$"| {heading} | Description |", "|---|---|", .. rows]);
    }

    private void Prose(string text) => Block(TextWrap.Prose(Inline(text), Width));

    private void Block(IEnumerable<string> lines)
    {
        output.WriteLine();
        foreach (var line in lines) output.WriteLine(line);
    }
}
