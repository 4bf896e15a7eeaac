namespace Massif.Analysis.Exposure;

/// <summary>Where an attacker must be to exploit a vulnerability.</summary>
internal enum AttackVector
{
    Network,
    Adjacent,
    Local,
    Physical,
}

/// <summary>The base metrics of a CVSS vector. Privileges and impacts are 0 (none), 1 (low or partial) or 2 (high or complete).</summary>
internal sealed record CvssVector(
    int Version, AttackVector Vector, int Complexity, int Privileges, bool NeedsInteraction, bool ChangesScope,
    int Confidentiality, int Integrity, int Availability)
{
    /// <summary>Gets whether the impact suggests code execution. Version 2 rates that as partial unless the code runs as root.</summary>
    public bool RunsCode => Integrity == 2 || (Version == 2 && Confidentiality > 0 && Integrity > 0 && Availability > 0);

    /// <summary>Gets whether the impact extends beyond the vulnerable service.</summary>
    public bool TakesHost => Integrity == 2 && (Version == 2 || ChangesScope);

    /// <summary>Gets the base score. Version 4 has no formula, so its score is estimated with that of version 3.</summary>
    public double Score => Confidentiality + Integrity + Availability == 0 ? 0 : Version == 2 ? ScoreOfVersion2() : ScoreOfVersion3();

    /// <summary>Parses version 2, 3 or 4, with or without a prefix. Returns null if a base metric is missing or invalid.</summary>
    public static CvssVector? Parse(string text)
    {
        var metrics = new Dictionary<string, char>();
        foreach (var part in text.ToUpperInvariant().Split(['/', '#', '(', ')', ' ']))
            if (part.Split(':') is [var name, [var value]] && !metrics.TryAdd(name, value)) return null;
        var isValid = true;
        var vector = (AttackVector)Read("AV", "NALP");
        var parsed = metrics.ContainsKey("VI") ? Version4() : metrics.ContainsKey("PR") ? Version3() : Version2();
        return isValid ? parsed : null;

        CvssVector Version2() => new(
            2, vector, Read("AC", "LMH"), Read("AU", "NSM"), false, false, Read("C", "NPC"), Read("I", "NPC"), Read("A", "NPC"));

        CvssVector Version3() => new(
            3, vector, Read("AC", "LH"), Read("PR"), Read("UI", "NR") > 0, Read("S", "UC") > 0, Read("C"), Read("I"), Read("A"));

        CvssVector Version4() => new(
            4, vector, Math.Max(Read("AC", "LH"), Read("AT", "NP")), Read("PR"), Read("UI", "NPA") > 0, Read("SI") == 2,
            Math.Max(Read("VC"), Read("SC")), Math.Max(Read("VI"), Read("SI")), Math.Max(Read("VA"), Read("SA")));

        int Read(string name, string values = "NLH")
        {
            var index = values.IndexOf(metrics.GetValueOrDefault(name), StringComparison.Ordinal);
            isValid &= index >= 0;
            return index;
        }
    }

    private static double Pick(int index, params ReadOnlySpan<double> values) => values[index];

    private double Impact(params ReadOnlySpan<double> values) =>
        1 - ((1 - values[Confidentiality]) * (1 - values[Integrity]) * (1 - values[Availability]));

    private double ScoreOfVersion2()
    {
        var ease = 20 * Pick((int)Vector, 1, 0.646, 0.395, 0.395) * Pick(Complexity, 0.71, 0.61, 0.35)
            * Pick(Privileges, 0.704, 0.56, 0.45);
        return Math.Round(((0.6 * 10.41 * Impact(0, 0.275, 0.66)) + (0.4 * ease) - 1.5) * 1.176, 1, MidpointRounding.AwayFromZero);
    }

    private double ScoreOfVersion3()
    {
        var impact = Impact(0, 0.22, 0.56);
        var ease = 8.22 * Pick((int)Vector, 0.85, 0.62, 0.55, 0.2) * Pick(Complexity, 0.77, 0.44) * (NeedsInteraction ? 0.62 : 0.85)
            * (ChangesScope ? Pick(Privileges, 0.85, 0.68, 0.5) : Pick(Privileges, 0.85, 0.62, 0.27));
        var sum = ChangesScope ? 1.08 * ((7.52 * (impact - 0.029)) - (3.25 * Math.Pow(impact - 0.02, 15)) + ease) : (6.42 * impact) + ease;
        return Math.Ceiling(Math.Round(Math.Min(sum, 10) * 10, 4)) / 10;
    }
}
