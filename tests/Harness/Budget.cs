using System.Globalization;

namespace Massif.Tests.Support;

/// <summary>The time that the deep tier spends on searching for failures. <c>MASSIF_TEST_BUDGET</c> multiplies all of it.</summary>
public static class Budget
{
    private const string Variable = "MASSIF_TEST_BUDGET";

    /// <summary>Gets the time for all scenarios of the simulation together.</summary>
    public static TimeSpan Simulation => Scaled(TimeSpan.FromMinutes(17));

    /// <summary>Gets the time for one row of a test that sweeps the world of a single protocol.</summary>
    public static TimeSpan ProtocolWorld => Scaled(TimeSpan.FromSeconds(10));

    /// <summary>Gets the time for fuzzing all decoders together.</summary>
    public static TimeSpan Decoders => Scaled(TimeSpan.FromMinutes(7));

    /// <summary>Gets the time for one of the two tests that fuzz the patterns of rules.</summary>
    public static TimeSpan Patterns => Scaled(TimeSpan.FromSeconds(30));

    private static TimeSpan Scaled(TimeSpan usual)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } text) return usual;
        var isValid = double.TryParse(text, CultureInfo.InvariantCulture, out var factor) && factor >= 0 && double.IsFinite(factor);
        return isValid ? usual * factor : throw new FormatException($"{Variable} is '{text}'. It must be a factor, such as 0.1 or 10.");
    }
}
