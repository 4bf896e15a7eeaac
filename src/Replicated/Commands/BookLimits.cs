using Massif.Domain;

namespace Massif.Replicated.Commands;

/// <summary>The limits of a tenant's <see cref="CommandBook"/>. The default tenant has those that the book's constants state.</summary>
internal sealed class BookLimits(DomainTenant tenant)
{
    public int Open { get; } = tenant.Scale(CommandBook.OpenMax, least: 200);

    public int Ended { get; } = tenant.Scale(CommandBook.EndedMax, least: 100);

    public int Automatic => Open / 2;

    public int AutomaticOnDemand => Math.Min(CommandBook.AutomaticOnDemandMax, Automatic / 2);

    /// <summary>Gets the most pending proposals of one person.</summary>
    public int Proposals => Open / 10;
}
