using Massif.WebConsole.Access;
using Massif.WebConsole.Api;
using Massif.WebConsole.Tokens;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole;

/// <summary>The parts of a console that serve the routes with a token, in all its domains.</summary>
internal static class TokenServices
{
    /// <summary>Adds them.</summary>
    /// <param name="services">The services of the console.</param>
    /// <param name="options">Its settings.</param>
    /// <param name="proposalsOf">Returns where the proposals of a tenant in one of the domains wait.</param>
    public static void Add(IServiceCollection services, ConsoleOptions options, Func<ConsoleOptions, string, ProposalFolder?> proposalsOf)
    {
        services.AddSingleton(provider => new TokenAccess([.. AllIn(provider).Select(one => DomainOf(provider, one))]));
        services.AddSingleton(provider => new ApiServer(
            provider.GetRequiredService<TokenAccess>(), AllIn(provider).ToDictionary(one => one.Client.Domain, SettingsOf)));
        McpRoute.Add(services);

        IEnumerable<ConsoleOptions> AllIn(IServiceProvider provider) =>
            provider.GetServices<OtherDomain>().Select(one => one.Options).Prepend(options);

        ApiSettings SettingsOf(ConsoleOptions one) => new(one.Key, tenant => proposalsOf(one, tenant), one.Time);
    }

    private static TokenDomain DomainOf(IServiceProvider provider, ConsoleOptions one)
    {
        var shown = provider.GetRequiredService<ConsoleDomains>().Find(one.Client.Domain)!;
        return new(shown.Cores, one.Key?.Domain ?? one.Domain, shown.Audit, one.Time)
        {
            Home = one.Home,
            OwnRules = one.OwnRules,
            FloorError = one.FloorError,
        };
    }
}
