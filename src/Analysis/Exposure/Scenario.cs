namespace Massif.Analysis.Exposure;

/// <summary>Where an attacker starts, and which vulnerabilities the attacker can use.</summary>
public enum AttackerProfile
{
    /// <summary>Starts on the internet and at every scan origin that is not a declared zone.</summary>
    Outsider,

    /// <summary>Starts in every zone, and has an ordinary account for services.</summary>
    Insider,

    /// <summary>An outsider who uses only vulnerabilities of the KEV catalog.</summary>
    Kev,
}

/// <summary>The assumptions of an analysis.</summary>
public sealed record Scenario(AttackerProfile Profile = AttackerProfile.Outsider)
{
    /// <summary>Gets the zone, or the host with root access, that replaces the profile's starting points.</summary>
    public string? From { get; init; }

    /// <summary>Gets the hypothetical changes.</summary>
    public IReadOnlyList<NetworkChange> Changes { get; init; } = [];
}

/// <summary>A hypothetical change, as the user typed it.</summary>
public sealed record NetworkChange(string Kind, string Value)
{
    /// <summary>Gets the kinds of change, for options and forms.</summary>
    public static IReadOnlyList<(string Kind, string Syntax, string Description)> Kinds { get; } =
    [
        ("fix", "WHAT[@HOST]", "Fix a vulnerability by its ID or the text of its fix, or all those of a host"),
        ("cut", "FROM,TO[,PORTS]", "Block connections between hosts, assets or zones"),
        ("open", "FROM,TO[,PORTS]", "Allow connections between hosts, assets or zones"),
        ("untrust", "FROM,TO", "Remove the trusts and logins between hosts, assets or zones"),
        ("vulnerability", "HOST[,PORT]", "Add a vulnerability that gives root, on a port or else locally"),
    ];
}

/// <summary>A scenario is malformed, or names something that the network lacks. The message is for the user.</summary>
public sealed class ScenarioException(string message) : Exception(message);
