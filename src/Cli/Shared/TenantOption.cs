using System.CommandLine;
using System.CommandLine.Parsing;
using Massif.Admin;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The option <c>--tenant</c>, which chooses the tenant in which a command reads and decides.</summary>
/// <remarks>A command without it concerns the whole domain, so a tenant's key cannot run it.</remarks>
internal sealed class TenantOption : Option<string?>
{
    /// <summary>The description of the option, and what the reference says of it once.</summary>
    public const string Help = "The tenant.", CommonHelp = "The tenant. Default: that of the key, or else default.";

    // These take the tenant from the key or from a file.
    private static readonly string[] WithoutOption = ["proposal", "tenant", "domain show", "output test"];

    /// <summary>Creates the option. With <paramref name="allowsAll"/>, the command must handle <see cref="IsAll"/> itself.</summary>
    public TenantOption(bool allowsAll = false)
        : base("--tenant")
    {
        Description = allowsAll ? "The tenant, or all." : Help;
        HelpName = "NAME";
        Validators.Add(result =>
        {
            var name = result.Tokens is [.., var token] ? token.Value : "";
            if (name == DomainTenant.All && !allowsAll) result.AddError("This command takes one tenant, not all.");
            else if (!DomainNames.IsValid(name)) result.AddError($"--tenant is \"{name}\"; allowed: {DomainNames.Format}.");
        });
    }

    /// <summary>An argument whose values can begin with a tenant, as in <c>acme/1db601c0</c>.</summary>
    public interface IQualified;

    /// <summary>Returns whether the command line has <c>--tenant all</c>. The client is then that of the key's own tenant.</summary>
    public static bool IsAll(ParseResult parse) => Requested(parse) == DomainTenant.All;

    /// <summary>Returns the tenant of a command line: the one that it names, or that of the key, or the default one.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="own">The tenant to which the key is confined; null for a key of the provider.</param>
    public static string Choose(ParseResult parse, string? own)
    {
        var named = InArguments(parse).Append(IsAll(parse) ? null : Requested(parse)).OfType<string>().Distinct().ToList();
        if (named.Count > 1) throw Failure.Invalid($"A command acts in one tenant, and this one names {string.Join(" and ", named)}.");
        var name = named.FirstOrDefault() ?? own ?? DomainTenant.DefaultName;
        if (own is not null && name != own) throw Failure.NotDone($"This key belongs to the tenant {own}, and can use no other.");
        if (name != DomainTenant.DefaultName) RequireTenants(parse);
        return name;
    }

    private static void RequireTenants(ParseResult parse)
    {
        var path = string.Join(' ', CommandsOf(parse).SkipLast(1).Reverse().Select(command => command.Name));
        var options = CommandsOf(parse).SelectMany((command, depth) => command.Options.Where(option => depth == 0 || option.Recursive));
        if (options.Any(option => option is TenantOption)) return;
        if (WithoutOption.Any(start => $"{path} ".StartsWith($"{start} ", StringComparison.Ordinal))) return;
        throw Failure.NotDone($"massif {path} concerns the whole domain, so it needs a key of the provider, and no tenant.");
    }

    private static IEnumerable<string> InArguments(ParseResult parse) =>
        from result in parse.CommandResult.Children.OfType<ArgumentResult>()
        where result.Argument is IQualified
        from token in result.Tokens
        let parts = token.Value.Split('/')
        where parts.Length == 2 // The ID of an event has four.
        select parts[0];

    private static string? Requested(ParseResult parse) => CommandsOf(parse).SelectMany(command => command.Options.OfType<TenantOption>())
        .Select(parse.GetValue).FirstOrDefault(name => name is not null);

    private static IEnumerable<Command> CommandsOf(ParseResult parse)
    {
        for (var result = parse.CommandResult; result is not null; result = result.Parent as CommandResult) yield return result.Command;
    }
}

/// <summary>The option <c>--shared</c> of <c>massif rules</c>.</summary>
internal sealed class SharedRulesOption : Option<bool>
{
    public SharedRulesOption()
        : base("--shared")
    {
        Description = "Use the rules that the provider runs in every tenant but default.";
        Validators.Add(result =>
        {
            if (!result.Implicit && result.Parent?.GetResult("--tenant") is { Tokens.Count: > 0 })
                result.AddError("--shared is for all tenants, so it takes no --tenant.");
        });
    }

    public static bool IsSet(ParseResult parse) =>
        parse.CommandResult.Command.Options.OfType<SharedRulesOption>().Any(option => parse.GetValue(option));
}
