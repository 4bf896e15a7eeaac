using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>A directory of parsers, and how it differs from the one before.</summary>
public sealed class ParserSetTests : IDisposable
{
    private const string Plugin = "[config]\nsource=log\n[one]\nevent_type=event\nregexp=gate (\\d)\nplugin_id=9001\nplugin_sid={$1}\n";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-test-").FullName;

    [Fact]
    public void The_list_of_an_edge_has_all_parsers()
    {
        var listed = ParserPage.Of(ParserSet.Standard, []).Parsers;
        Assert.Equal(ParserSet.Standard.Names, listed.Select(one => one.Parser));
        Assert.Equal(["generic", "generic", "generic"], listed.Where(one => one.File.Length == 0).Select(one => one.Dataset));
    }

    [Fact]
    public void A_plug_in_of_OSSIM_loads_as_it_is_and_comes_last()
    {
        Write("Gate.cfg", Plugin);
        var last = Load().Files[^1];
        Assert.Equal(("ossim.gate", 1), (last.Parser.Name!.Text, last.Plugin!.UsedSections));
        Assert.Equal(["rule.name", "labels.plugin_id", "labels.plugin_sid"], last.Fields);
    }

    [Fact]
    public void A_file_that_is_no_plug_in_refuses_the_set_with_its_line()
    {
        Write("Gate.cfg", Plugin + "what\n");
        var errors = new ConfigErrors();
        Assert.Null(ParserSet.Load(_directory, errors));
        Assert.Equal($"{_directory}/Gate.cfg:8: is neither a [section] nor option=value", Assert.Single(errors.Items).ToString());
    }

    [Fact]
    public void A_start_leaves_out_only_the_files_with_errors()
    {
        Write("Gate.cfg", Plugin + "what\n");
        Write("door.cfg", Plugin);
        Write("Door.cfg", Plugin); // The same name.
        Write("bad.yaml", "parser: [");
        var errors = new ConfigErrors();
        var set = ParserSet.LoadRight(_directory, errors)!;
        Assert.Empty(errors.Items);
        Assert.Equal($"{_directory}/Door.cfg", Assert.Single(set.Files, one => one.Plugin is not null).File);
        Assert.Equal(["Gate.cfg", "bad.yaml", "door.cfg"], set.Refused.Select(error => Path.GetFileName(error.File)));
        Assert.Equal(ParserSet.Standard.Files.Count + 1, set.Files.Count);
    }

    [Fact]
    public void A_change_names_what_is_new_what_is_other_and_what_is_gone()
    {
        Write("gate.cfg", Plugin);
        Write("old.cfg", Plugin);
        var before = Load();
        Assert.True(ParserChange.Of(before, Load()).IsEmpty);
        File.Delete(Path.Combine(_directory, "old.cfg"));
        Write("gate.cfg", Plugin + "userdata1=more\n");
        Write("new.cfg", Plugin);
        var after = Load();
        var change = ParserChange.Of(before, after);
        var (old, gate, next) = (VersionOf(before, "old"), VersionOf(before, "gate"), VersionOf(after, "gate"));
        Assert.Equal(
            $"parsers changed: added ossim.new {VersionOf(after, "new")}; replaced ossim.gate {gate} with {next}; "
            + $"withdrawn ossim.old {old}",
            change.Text);
        Assert.Equal(["ossim.old", "ossim.gate"], change.Names.Select(name => name.Text));
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static int VersionOf(ParserSet set, string name) =>
        set.Files.Single(one => one.Parser.Name!.Text == $"ossim.{name}").Parser.Version;

    private void Write(string name, string text) => File.WriteAllText(Path.Combine(_directory, name), text);

    private ParserSet Load()
    {
        var errors = new ConfigErrors();
        var set = ParserSet.Load(_directory, errors);
        Assert.Empty(errors.Items);
        return set!;
    }
}
