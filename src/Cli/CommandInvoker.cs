using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Massif.Cli;

/// <summary>Parses and runs a command line, in the same way for the full program and for that of the agent package.</summary>
internal static class CommandInvoker
{
    /// <summary>Makes a root command answer <c>--help</c>, <c>--version</c> and an empty command line.</summary>
    public static RootCommand AddHelp(RootCommand root)
    {
        var (help, version) = (root.Options.OfType<HelpOption>().Single(), root.Options.OfType<VersionOption>().Single());
        (help.Description, help.Action) = ("Show help.", new PrintHelp());
        (version.Description, version.Action) = ("Show the version.", new PrintVersion());
        root.SetAction(parse => HelpCommand.Print(root, parse));
        return root;
    }

    /// <summary>Rejects a wrong command line, or runs it with <paramref name="invoke"/>. Returns the exit code.</summary>
    public static async Task<int> InvokeAsync(
        ParseResult parsed,
        string[] arguments,
        CommandStreams configuration,
        Func<ParseResult, InvocationConfiguration, CancellationToken, Task<int>> invoke)
    {
        var command = parsed.CommandResult.Command;
        configuration.EnableDefaultExceptionHandler = false;
        configuration.ProcessTerminationTimeout = null; // The built-in handler aborts at a second signal; StopSignals does not.
        if (UnknownArguments.Find(parsed, arguments) is { } unknown) return Usage.Reject(command, [unknown], configuration.Error);
        if (parsed.Action is ParseErrorAction) return Usage.Reject(command, Usage.ErrorsOf(parsed), configuration.Error);
        // A command without a token cannot stop itself, so the system ends it on a signal. Nodes handle signals themselves.
        var obeysSignals = parsed.Action is AsynchronousCommandLineAction && command is not NodeCommand;
        using var signals = obeysSignals ? new StopSignals() : null;
        try
        {
            return await Report.StepAsync(parsed, () => invoke(parsed, configuration, signals?.Token ?? default));
        }
        catch (OperationCanceledException) when (signals?.Token.IsCancellationRequested == true)
        {
            return ExitCodes.Failed; // Whoever sent the signal knows why it ended.
        }
        catch (Exception gone) when (PipeOutput.IsClosed(gone))
        {
            return ExitCodes.Ok; // The reader has enough.
        }
        catch (Exception failure)
        {
            Tell(CommandPage.PathOf(command), failure, configuration.Error);
            return ExitCodes.Failed;
        }
    }

    /// <summary>Parses a command line, with its synonyms and response files.</summary>
    public static ParseResult Parse(RootCommand root, string[] arguments)
    {
        var parsing = ResponseFiles.CreateConfiguration(arguments);
        parsing.EnablePosixBundling = arguments is not ["search", ..]; // The query term -http is not the option -h.
        return root.Parse(Synonyms.Resolve(root, arguments), parsing);
    }

    /// <summary>
    /// Prints one line for an error of the operating system, and the stack trace for any other error, which is a fault of the
    /// program.
    /// </summary>
    private static void Tell(string command, Exception failure, TextWriter error)
    {
        var isRefusal = failure is IOException or UnauthorizedAccessException;
        try
        {
            error.WriteLine(isRefusal ? $"{command}: {failure.Message}" : $"{command} failed with an internal error:\n{failure}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Standard error is closed, so the message cannot be printed.
        }
    }

    private sealed class PrintHelp : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult) => HelpCommand.Print(parseResult.CommandResult.Command, parseResult);
    }

    private sealed class PrintVersion : SynchronousCommandLineAction
    {
        public override int Invoke(ParseResult parseResult)
        {
            parseResult.InvocationConfiguration.Output.WriteLine(ProgramVersion.Line);
            return ExitCodes.Ok;
        }
    }
}
