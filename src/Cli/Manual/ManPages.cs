namespace Massif.Cli;

/// <summary>Writes man pages in roff. They contain no date, so that builds are reproducible.</summary>
internal sealed class ManPages
{
    private const int ExampleWidth = 70;
    private readonly List<string> _lines = [];

    private ManPages()
    {
    }

    /// <summary>Writes <c>massif.1</c> and one page per top-level command, which includes its subcommands.</summary>
    public static void Write(CommandPage root, string directory)
    {
        Directory.CreateDirectory(directory);
        foreach (var page in root.Children.Prepend(root))
            File.WriteAllLines(Path.Combine(directory, $"{NameOf(page)}.1"), new ManPages().Render(page));
    }

    private static string NameOf(CommandPage page) => page.Path.Replace(' ', '-');

    private static string Escape(string text) => (text.StartsWith('.') ? @"\&" : "") + string.Concat(text.Select(letter => letter switch
    {
        '\\' => @"\e",
        '-' => @"\-",
        '\'' => @"\(aq",
        '"' => @"\(dq",
        _ => letter.ToString(),
    }));

    private static string Bold(string text) => $@"\fB{Escape(text)}\fR";

    private List<string> Render(CommandPage page)
    {
        var title = Escape(NameOf(page).ToUpperInvariant());
        _lines.AddRange([$".TH {title} 1 \"\" \"Massif {Escape(ProgramVersion.Text)}\" \"Massif Manual\"", ".nh", ".ad l"]);
        _lines.AddRange([".SH NAME", $@"{Escape(NameOf(page))} \- {Escape(char.ToLowerInvariant(page.Summary[0]) + page.Summary[1..])}"]);
        Body(page, heading => _lines.Add($".SH \"{heading.ToUpperInvariant()}\""));
        foreach (var child in page.IsRoot ? [] : page.Tree.Skip(1))
        {
            _lines.Add($".SH \"{Escape(child.Path.ToUpperInvariant())}\"");
            Body(child, heading => _lines.Add($".SS \"{heading}\""));
        }

        _lines.Add(".SH \"SEE ALSO\"");
        if (!page.IsRoot) _lines.AddRange([".BR massif (1)", ".PP"]);
        _lines.Add("Paths that start with docs/ refer to the manual, which packages install under /usr/share/doc/massif.");
        return _lines;
    }

    private void Body(CommandPage page, Action<string> heading)
    {
        heading("Synopsis");
        _lines.Add(string.Join("\n.br\n", page.Synopsis.Select(form => Bold(page.Path) + Escape(form[page.Path.Length..]))));
        heading("Description");
        foreach (var (index, paragraph) in page.Paragraphs.Concat(page.IsRoot ? Conventions.Paragraphs : []).Index())
        {
            if (index > 0) _lines.Add(".PP");
            if (CommandPage.IsVerbatim(paragraph)) Verbatim(paragraph.Split('\n'));
            else _lines.Add(Escape(paragraph));
        }

        foreach (var (title, pages) in page.Groups)
            List(title, pages.Select(child => (page.IsRoot ? $"{NameOf(child)}(1)" : child.Name, child.Summary)));
        List("Arguments", page.Arguments.Select(argument => (argument.Label, argument.Text)));
        List("Options", page.Options.Select(option => (option.Label, option.Text)));
        List("Environment", page.Variables);
        List("Exit status", page.ExitStatus);
        foreach (var (index, (line, remark)) in page.Examples.Index())
        {
            if (index == 0) heading("Examples");
            else _lines.Add(".PP");
            var comment = remark.Length == 0 ? [] : TextWrap.Prose(remark, ExampleWidth - 2).Select(part => $"# {part}");
            Verbatim(comment.Concat(TextWrap.Command(line, ExampleWidth)));
        }

        void List(string title, IEnumerable<(string Label, string Text)> entries)
        {
            foreach (var (index, (label, text)) in entries.Index())
            {
                if (index == 0) heading(title);
                _lines.AddRange([".TP", Bold(label), Escape(text)]);
            }
        }
    }

    private void Verbatim(IEnumerable<string> lines) => _lines.AddRange([".nf", .. lines.Select(Escape), ".fi"]);
}
