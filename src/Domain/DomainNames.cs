namespace Massif.Domain;

/// <summary>The format of the names of domains, nodes, operators and channels.</summary>
public static class DomainNames
{
    /// <summary>Describes the format for error messages.</summary>
    public const string Format = DomainReader.NameForm;

    /// <summary>Returns whether a text is a valid name.</summary>
    public static bool IsValid(string text) => DomainReader.Name().IsMatch(text);
}
