using System.Collections.Concurrent;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>A constructor parameter of a request record: a string, or an integer that is not negative.</summary>
/// <remarks><see cref="RangeAttribute"/>, <see cref="MaxLengthAttribute"/> and <see cref="AllowedValuesAttribute"/> constrain it.</remarks>
public sealed class ApiParameter
{
    private static readonly ConcurrentDictionary<Type, ApiParameter[]> ByRequest = new();

    private readonly ParameterInfo _info;
    private readonly PropertyInfo _property;
    private readonly Type _type;

    private ApiParameter(ParameterInfo info)
    {
        (_info, _property) = (info, info.Member.DeclaringType!.GetProperty(info.Name!)!);
        _type = Nullable.GetUnderlyingType(info.ParameterType) ?? info.ParameterType;
        Name = JsonNamingPolicy.SnakeCaseLower.ConvertName(info.Name!);
        var range = info.GetCustomAttribute<RangeAttribute>();
        Minimum = Convert.ToUInt64(range?.Minimum, CultureInfo.InvariantCulture);
        Maximum = range is { Maximum: int most and < int.MaxValue } ? (ulong)most : null;
        MaxLength = info.GetCustomAttribute<MaxLengthAttribute>()?.Length;
        Values = [.. info.GetCustomAttribute<AllowedValuesAttribute>()?.Values.OfType<string>() ?? []];
    }

    /// <summary>Gets its name in the URL.</summary>
    public string Name { get; }

    /// <summary>Gets its name in the record.</summary>
    public string PropertyName => _property.Name;

    /// <summary>Gets whether it is an integer.</summary>
    public bool IsNumber => _type != typeof(string);

    /// <summary>Gets whether a request must have it.</summary>
    public bool IsRequired => !_info.HasDefaultValue;

    /// <summary>Gets its value if a request omits it.</summary>
    public object? Default => _info.HasDefaultValue ? _info.DefaultValue : null;

    /// <summary>Gets the lowest value of an integer.</summary>
    public ulong Minimum { get; }

    /// <summary>Gets the highest value of an integer; null if only its type limits it.</summary>
    public ulong? Maximum { get; }

    /// <summary>Gets the maximum length of a string.</summary>
    public int? MaxLength { get; }

    /// <summary>Gets the allowed strings; empty for any.</summary>
    public IReadOnlyList<string> Values { get; }

    /// <summary>Returns the parameters of a request record.</summary>
    public static IReadOnlyList<ApiParameter> Of(Type request) =>
        ByRequest.GetOrAdd(request, static type => [.. type.GetConstructors()[0].GetParameters().Select(info => new ApiParameter(info))]);

    /// <summary>Creates a request from the texts of its parameters. Returns null if one is invalid.</summary>
    /// <param name="textOf">Returns the text of a parameter; null if it is absent.</param>
    /// <param name="error">Why it is invalid.</param>
    public static TRequest? Bind<TRequest>(Func<string, string?> textOf, out string error)
        where TRequest : class
    {
        var values = new List<object?>();
        foreach (var parameter in Of(typeof(TRequest)))
        {
            if (parameter.Parse(textOf(parameter.Name), out var value) is { } expected)
            {
                error = $"{parameter.Name} must be {expected}";
                return null;
            }

            values.Add(value);
        }

        error = "";
        return (TRequest)typeof(TRequest).GetConstructors()[0].Invoke([.. values]);
    }

    /// <summary>Returns whether a path template contains it. Otherwise it belongs to the query.</summary>
    public bool IsIn(string path) => path.Contains($"{{{Name}}}", StringComparison.Ordinal);

    internal string? Format(object request) =>
        _property.GetValue(request) is { } value ? Convert.ToString(value, CultureInfo.InvariantCulture) : null;

    /// <summary>Returns what was expected; null if the text is valid.</summary>
    private string? Parse(string? text, out object? value)
    {
        value = Default;
        if (text is null || (text.Length == 0 && (IsNumber || Values.Count > 0))) return IsRequired ? "given" : null;
        if (IsNumber) return ParseNumber(text, out value);
        value = text;
        return text.Length > MaxLength ? Invariant($"at most {MaxLength} characters long")
            : Values.Count > 0 && !Values.Contains(text) ? $"one of {string.Join(", ", Values)}"
            : null;
    }

    private string? ParseNumber(string text, out object? value)
    {
        var most = Maximum ?? Convert.ToUInt64(_type.GetField(nameof(int.MaxValue))!.GetValue(null), CultureInfo.InvariantCulture);
        var isValid = ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= Minimum && number <= most;
        value = isValid ? Convert.ChangeType(number, _type, CultureInfo.InvariantCulture) : null;
        return isValid ? null : Invariant($"a whole number from {Minimum} to {most}");
    }
}
