using System.CommandLine;
using Massif.Admin;
using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Cli;

/// <summary><c>massif edge new-key</c> and <c>massif edge reveal</c>: the key of pseudonyms, and what it gives back.</summary>
internal static class PseudonymCommands
{
    /// <summary>Makes the command that creates a key.</summary>
    public static Command CreateNewKey()
    {
        var file = new Argument<string>("FILE") { Description = "The key file to create. It must not exist." };
        var command = new Command(
            "new-key",
            "Create a pseudonymization key. The key is used by the anonymise pipeline step, and only the file's owner can read it. " +
            "Edges that share a key produce the same pseudonyms, which cannot be reversed without it.\n\n" +
            "Exit status:\n0: The key was created.\n1: The file exists or cannot be written.")
        {
            file,
        };
        command.SetAction(parse => Pseudonyms.CreateKey(parse.GetValue(file)!));
        return command.WithExamples("massif edge new-key pseudonyms.key");
    }

    /// <summary>Makes the command that shows the values of pseudonyms.</summary>
    public static Command CreateReveal()
    {
        var key = new Option<string>("--key")
        {
            Description = "The key file of the edge that produced the pseudonyms.",
            Required = true,
            HelpName = "FILE",
        };
        var values = new Argument<string[]>("VALUE")
        {
            Description = "Pseudonyms of text values or addresses.",
            Arity = ArgumentArity.OneOrMore,
        };
        var command = new Command(
            "reveal",
            "Reveal the original values of pseudonyms. Values are printed one per line, in the order given. Every address is treated as " +
            "a pseudonym, so a wrong key or a real address yields an unrelated address.\n\n" +
            "Exit status:\n0: Success.\n1: A text value is not a pseudonym made with this key.\n2: Invalid arguments, or the key cannot " +
            "be read.")
        {
            key, values,
        };
        command.SetAction(parse =>
        {
            var error = parse.InvocationConfiguration.Error;
            if (!Pseudonyms.TryLoad(parse.GetValue(key)!, out var pseudonyms, out var invalid)) throw Failure.Invalid(invalid);
            var code = ExitCodes.Ok;
            foreach (var one in parse.GetValue(values)!)
            {
                if (pseudonyms.TryReveal(one, out var value))
                {
                    parse.InvocationConfiguration.Output.WriteLine(Output.Printable(value));
                    continue;
                }

                error.WriteLine($"{Output.Printable(one)}: not a pseudonym created with this key");
                code = ExitCodes.Failed;
            }

            return code;
        });
        return command.WithExamples("massif edge reveal --key pseudonyms.key 52.31.4.200 7d0c3e5d1d4e1f8a2b9c0d4f5a6b7c8d");
    }
}
