using System.Numerics;

namespace Broadsheet.Content.Pictures;

/// <summary>The red, green, blue and white of a colour space, as CIE 1931 chromaticities.</summary>
internal sealed record Primaries(Vector2 Red, Vector2 Green, Vector2 Blue, Vector2 White)
{
    private static readonly Vector2 D65 = new(.3127f, .329f);

    // From XYZ to the responses of the eye, in which one white is adapted to another (ICC.1, annex E).
    private static readonly Matrix4x4 Bradford = FromRows(
        new(.8951f, -.7502f, .0389f),
        new(.2664f, 1.7135f, -.0685f),
        new(-.1614f, .0367f, 1.0296f)
    );

    public static Primaries Srgb { get; } = new(new(.64f, .33f), new(.3f, .6f), new(.15f, .06f), D65);

    public static Primaries AdobeRgb { get; } = Srgb with { Green = new(.21f, .71f) };

    /// <summary>Whether they span a space. Some programs write zeros.</summary>
    public bool IsValid => GetMatrixToSrgb().Cast<double>().All(double.IsFinite);

    /// <summary>The primaries with a number of ITU-T H.273, table 2; those of sRGB for an unknown one.</summary>
    public static Primaries FromCodePoint(int number) =>
        number switch
        {
            4 => new(new(.67f, .33f), new(.21f, .71f), new(.14f, .08f), new(.31f, .316f)),
            5 => Srgb with { Green = new(.29f, .6f) },
            6 or 7 => new(new(.63f, .34f), new(.31f, .595f), new(.155f, .07f), D65),
            9 => new(new(.708f, .292f), new(.17f, .797f), new(.131f, .046f), D65),
            11 => FromCodePoint(12) with { White = new(.314f, .351f) },
            12 => Srgb with { Red = new(.68f, .32f), Green = new(.265f, .69f) },
            _ => Srgb,
        };

    /// <summary>The matrix that turns a column of linear values into linear sRGB.</summary>
    public double[,] GetMatrixToSrgb()
    {
        var matrix = GetMatrixToResponses() * Invert(Srgb.GetMatrixToResponses());
        return new double[,]
        {
            { matrix.M11, matrix.M21, matrix.M31 },
            { matrix.M12, matrix.M22, matrix.M32 },
            { matrix.M13, matrix.M23, matrix.M33 },
        };
    }

    private Matrix4x4 GetMatrixToResponses()
    {
        var colours = FromRows(ToXyz(Red), ToXyz(Green), ToXyz(Blue));
        var white = ToXyz(White) / White.Y;
        var toXyz = Matrix4x4.CreateScale(Vector3.Transform(white, Invert(colours))) * colours;
        return toXyz * Bradford * Matrix4x4.CreateScale(Vector3.One / Vector3.Transform(white, Bradford));
    }

    private static Vector3 ToXyz(Vector2 colour) => new(colour, 1 - colour.X - colour.Y);

    private static Matrix4x4 FromRows(Vector3 first, Vector3 second, Vector3 third) =>
        Matrix4x4.Create(new Vector4(first, 0), new Vector4(second, 0), new Vector4(third, 0), Vector4.UnitW);

    private static Matrix4x4 Invert(Matrix4x4 matrix) =>
        Matrix4x4.Invert(matrix, out var inverse) ? inverse : Matrix4x4.Create(float.NaN);
}
