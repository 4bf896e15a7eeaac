using System.Web;

namespace Massif.WebConsole.Shell;

/// <summary>The open page, and what corresponds to it in another tenant or domain.</summary>
/// <param name="page">Its path and query within its tenant, without the first slash.</param>
internal sealed class PageAddress(string page)
{
    private readonly string[] _segments = page.Split('?', '#')[0].Split('/');
    private readonly string _query = page.Split('#')[0].Split('?', 2) is [_, var query] ? query : "";

    /// <summary>Gets whether it is the queue of all tenants and domains.</summary>
    public bool IsQueue => _segments is ["all", _, ..];

    public bool IsSearch => _segments is ["search"];

    /// <summary>Gets the path of the queue that is closest to it.</summary>
    public string Queue => Section == "incidents" ? "/all/incidents" : "/all/alarms";

    /// <summary>Gets the path and query of the same page elsewhere.</summary>
    /// <remarks>A query means the same there, but an ID does not. Some sections have no list, or are only the provider's.</remarks>
    public string Elsewhere => Section switch
    {
        "search" or "live" when _segments is [_] => $"/{Section}?{string.Join('&', _query.Split('&').Where(IsPortable))}".TrimEnd('?'),
        "entities" or "edit" or "ledger" or "topics" => "/",
        _ => $"/{Section}",
    };

    private string Section => _segments[IsQueue ? 1 : 0];

    /// <summary>Returns a label for the domains that the page covers; null if that is only its own.</summary>
    public string? DomainsIn(SiteRoot root)
    {
        if (root.FirstOfSeveral is not { } first || !(IsQueue || IsSearch)) return null;
        var names = IsQueue ? null : HttpUtility.ParseQueryString(_query)[SiteRoot.DomainsParameter];
        return string.IsNullOrEmpty(names) ? "All domains" : names == first ? null : names.Replace(",", ", ", StringComparison.Ordinal);
    }

    private static bool IsPortable(string parameter) => parameter.Split('=')[0] != SiteRoot.DomainsParameter;
}
