using System.CommandLine;
using Massif.Vault;

namespace Massif.Cli;

/// <summary>The option that names the age keys of a backup.</summary>
internal static class RecipientOption
{
    /// <summary>Creates it under a name.</summary>
    public static Option<string[]> Create(string name)
    {
        var option = new Option<string[]>(name)
        {
            Description = "Encrypt the backup to this age public key (age1...). Repeat it for several keys.",
            HelpName = "RECIPIENT",
        };
        option.Validators.Add(result =>
        {
            try
            {
                foreach (var token in result.Tokens) Age.ParseRecipient(token.Value);
            }
            catch (AgeException error)
            {
                result.AddError($"{name}: {error.Message}.");
            }
        });
        return option;
    }
}
