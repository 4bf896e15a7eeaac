using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Decisions;
using Massif.Mis.Edge.Enforcement.Enforcers.Nftables;
using Massif.Mis.Edge.Enforcement.Enforcers.Programs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Opens the enforcer that some settings describe. Settings that are defined outside the product implement it.</summary>
public interface IEnforcerFactory
{
    /// <summary>Opens the enforcer.</summary>
    /// <exception cref="IOException">An address or a file is not available.</exception>
    Task<IEnforcer> OpenAsync(EnforcerContext context);
}

/// <summary>Finds the implementation of each kind of enforcer. The settings do not know it, so that tools can read them alone.</summary>
public static class EnforcerFactories
{
    /// <inheritdoc cref="IEnforcerFactory.OpenAsync" />
    public static async Task<IEnforcer> OpenAsync(this EnforcerOptions options, EnforcerContext context) => options switch
    {
        IEnforcerFactory custom => await custom.OpenAsync(context),
        DecisionsOptions decisions => await DecisionsEnforcer.OpenAsync(decisions, context, TimeProvider.System),
        NftablesOptions nftables => new NftablesEnforcer(nftables, context, ["nft"], TimeProvider.System),
        ProgramOptions program => new ProgramEnforcer(program, context, TimeProvider.System),
        _ => throw new InvariantViolationException($"No factory for {options.GetType().Name}."),
    };
}
