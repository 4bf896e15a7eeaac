namespace Massif.Integration.Tests.Cli;

/// <summary>Completion scripts in the real shells, and man pages in the real formatter.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ShellToolTests : IDisposable
{
    // Presses Tab in an interactive shell on a pseudo-terminal, runs the line, and prints what the program would have received.
    private const string Terminal = """
        zmodload zsh/zpty
        zpty shell "TERM=dumb $1"
        zpty -w shell "$2; massif() { echo \"got: \$*\" >> result; }; echo REA''DY"
        zpty -r shell output '*READY*'
        shift 2
        for line in "$@"; do
            zpty -w shell "massif $line"$'\t'"; echo DO''NE"
            zpty -r shell output '*DONE*'
        done
        zpty -d shell
        cat result
        """;

    private static readonly (string Typed, string Completed)[] Cases =
    [
        ("sea", "search"),
        ("domain rot", "domain rotate"),
        ("help domain rot", "help domain rotate"),
        ("init d --dec", "init d --decisions-port"),
        ("domain add --address a=b:1 gat", "domain add --address a=b:1 gateway"),
        ("domain add channel c --class=ur", "domain add channel c --class=urgent"),
        ("alarm ls --severity high cri", "alarm ls --severity high critical"),
        ("user set alice vie", "user set alice viewer"),
        ("user set alice vie", "user set alice viewer"),
        ("rules add sig", "rules add sigma"),
        ("core -c one", "core -c one.yaml"),
        ("check-config a.yaml one", "check-config a.yaml one.yaml"),
        ("status --domain on", "status --domain only"),
        ("search one", "search one"),
        ("search -- --cs", "search -- --cs"),
    ];

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolFact("zsh", also: "bash")]
    public Task Bash_completes() => PressTabAsync("bash", "bash --norc --noprofile -i", "unset HISTFILE; source <(cat _massif)");

    [ToolFact("zsh")]
    public Task Zsh_completes_when_the_script_is_sourced() =>
        PressTabAsync("zsh", "zsh -f -i", "autoload -Uz compinit; compinit -u -D; source <(cat _massif)");

    [ToolFact("zsh")]
    public Task Zsh_completes_when_the_script_is_installed() =>
        PressTabAsync("zsh", "zsh -f -i", "fpath=($PWD $fpath); autoload -Uz compinit; compinit -u -D");

    [ToolFact("fish")]
    public async Task Fish_completes()
    {
        await PrepareAsync("fish");
        const string Script = "cat _massif | source; for line in $argv; echo (complete -C \"massif $line\" | cut -f 1); end";
        var result = await Shell.RunAsync("fish", ["--no-config", "-c", Script, .. Cases.Select(one => one.Typed)], _directory.Path);
        Assert.Equal("", result.Error);
        Assert.Equal(
            Cases.Select(one => one.Typed == one.Completed ? "" : one.Completed.Split(' ')[^1]),
            result.Output.Split('\n')[..^1].Select(line => line.Split(' ')[0].TrimEnd('/')));
    }

    [ToolFact("man", also: "lexgrog")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Man_pages_format_without_warnings()
    {
        Assert.Equal(0, (await InProcess.RunAsync("help", "--man", _directory.Path)).Code);
        const string Script = "for page in *.1; do MANWIDTH=80 man --warnings=w -l $page > /dev/null && lexgrog $page || exit; done";
        var result = await Shell.RunAsync("sh", ["-c", Script], _directory.Path);
        Assert.Equal((0, ""), (result.Code, result.Error));
        Assert.Contains("massif-search - search stored events", result.Output, StringComparison.Ordinal);
    }

    private async Task PressTabAsync(string shell, string start, string load)
    {
        await PrepareAsync(shell);
        string[] arguments = ["-f", "-c", Terminal, "zsh", start, load, .. Cases.Select(one => one.Typed)];
        var result = await Shell.RunAsync("zsh", arguments, _directory.Path);
        Assert.Equal(Cases.Select(one => $"got: {one.Completed}"), result.Output.Split('\n')[..^1].Select(line => line.TrimEnd('/')));
    }

    private async Task PrepareAsync(string shell)
    {
        _directory.Write("_massif", (await InProcess.RunAsync("completion", shell)).Output);
        _directory.Write("one.yaml", "");
        Directory.CreateDirectory(_directory["only"]);
    }
}
