using System.CommandLine;

namespace Massif.Cli;

/// <summary><c>massif completion</c>: prints a completion script for a shell.</summary>
internal static class CompletionCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var shell = new Argument<string>("SHELL") { Description = "The shell to generate the script for." };
        shell.AcceptOnlyFromAmong("bash", "zsh", "fish");
        var command = new Command(
            "completion",
            "Print a shell completion script. The script completes commands, options, values, and paths without starting Massif. " +
            "The packages install it for all three shells. Otherwise, load it in ~/.bashrc or ~/.zshrc (after compinit):\n\n" +
            "  source <(massif completion bash)\n  source <(massif completion zsh)")
        {
            shell,
        };
        command.SetAction(parse =>
        {
            var table = new CompletionTable(new(parse.RootCommandResult.Command));
            parse.InvocationConfiguration.Output.WriteLine(parse.GetValue(shell) switch
            {
                "bash" => BashScript.Of(table),
                "zsh" => ZshScript.Of(table),
                _ => FishScript.Of(table),
            });
            return ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif completion bash > ~/.local/share/bash-completion/completions/massif",
            "massif completion fish | source  # load it into a running fish");
    }
}
