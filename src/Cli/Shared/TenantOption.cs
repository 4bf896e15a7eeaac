using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Admin;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The option <c>--tenant</c>, which chooses the tenant in which a command reads and decides.</summary>
internal sealed class TenantOption : Option<string?>
{
    /// <summary>Creates the option. With <paramref name="allowsAll"/>, the command must handle <see cref="IsAll"/> itself.</summary>
    public TenantOption(bool allowsAll = false)
        : base("--tenant")
    {
        Description = allowsAll ? "The tenant, or all." : "The tenant.";
        HelpName = "NAME";
        Validators.Add(result =>
        {
            var name = result.Tokens is [.., var token] ? token.Value : "";
            if (name == DomainTenant.All && !allowsAll) result.AddError("--tenant all is only for commands that list or search.");
            else if (!DomainNames.IsValid(name)) result.AddError($"--tenant is \"{name}\"; allowed: {DomainNames.Format}.");
        });
    }

    /// <summary>Returns whether the command line has <c>--tenant all</c>. The client is then that of the key's own tenant.</summary>
    public static bool IsAll(ParseResult parse) => Requested(parse) == DomainTenant.All;

    /// <summary>Returns the tenant of a command line: the one that it names, or that of the key, or the default one.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="own">The tenant to which the key is confined; null for a key of the provider.</param>
    public static string Choose(ParseResult parse, string? own)
    {
        var name = IsAll(parse) ? null : Requested(parse);
        if (own is not null && (name ?? own) != own) throw Failure.NotDone($"This key belongs to the tenant {own}, and can use no other.");
        return name ?? own ?? DomainTenant.DefaultName;
    }

    private static string? Requested(ParseResult parse)
    {
        for (var result = parse.CommandResult; result is not null; result = result.Parent as CommandResult)
        {
            if (result.Command.Options.OfType<TenantOption>().FirstOrDefault() is { } option && parse.GetValue(option) is { } name)
                return name;
        }

        return null;
    }
}
