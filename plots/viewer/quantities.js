/*
 * Values with units as a scenario writes them ("250ms", 250 * ms, "1%", 5, true), and the values that a
 * slider offers in their place.
 */

/* The size of each unit in the smallest unit of its dimension, and the units that the page writes. */
const DIMENSIONS = {
    duration: { units: { ns: 1, us: 1e3, ms: 1e6, s: 1e9, min: 6e10, h: 3.6e12 }, written: ['ns', 'us', 'ms', 's'] },
    ratio: { units: { ppb: 1, ppm: 1e3, '%': 1e7, percent: 1e7 }, written: ['ppb', 'ppm', '%'] },
    size: {
        units: { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3 }, written: ['B', 'KiB', 'MiB', 'GiB'],
    },
    rate: {
        units: {
            'bit/s': 1, 'kbit/s': 1e3, 'Mbit/s': 1e6, 'Gbit/s': 1e9, 'B/s': 8, 'kB/s': 8e3, 'MB/s': 8e6, 'GB/s': 8e9,
            'KiB/s': 8 * 1024, 'MiB/s': 8 * 1024 ** 2, 'GiB/s': 8 * 1024 ** 3,
        },
        written: ['bit/s', 'kbit/s', 'Mbit/s', 'Gbit/s'],
    },
};

function dimensionOf(unit) {
    return Object.keys(DIMENSIONS).find((name) => Object.hasOwn(DIMENSIONS[name].units, unit)) ?? '';
}

/*
 * The quantity that these tokens write, null if they do not write one.
 * {dimension, amount, unit, form}: amount is in the smallest unit of the dimension. form is 'string' for
 * "5ms", 'product' for 5 * ms, 'number' for 5 and 'switch' for true. Counts and switches have no dimension.
 * With `unitOfZero`, a plain 0 is read as "0ms", for example.
 */
function quantityOf(tokens, unitOfZero = '') {
    const [first, times, unit] = tokens;
    if (tokens.length === 1 && (first.text === 'true' || first.text === 'false')) {
        return { dimension: '', amount: first.text === 'true' ? 1 : 0, unit: '', form: 'switch' };
    }
    if (tokens.length === 1 && first.kind === 'string') {
        const found = /^(["'])\s*(-?[\d.]+)\s*([A-Za-z%/]+)\s*\1$/.exec(first.text), dimension = found ? dimensionOf(found[3]) : '';
        return dimension === '' || Number.isNaN(Number(found[2])) ? null
            : { dimension, amount: Number(found[2]) * DIMENSIONS[dimension].units[found[3]], unit: found[3], form: 'string' };
    }
    if (first?.kind !== 'number') {
        return null;
    }
    if (tokens.length === 1) {
        const amount = numberOfLua(first.text);
        return amount === 0 && unitOfZero ? { dimension: dimensionOf(unitOfZero), amount, unit: unitOfZero, form: 'string' }
            : { dimension: '', amount, unit: '', form: 'number' };
    }
    if (tokens.length !== 3 || times.text !== '*' || unit.kind !== 'name') {
        return null;
    }
    const dimension = dimensionOf(unit.text); /* none: a variable of the scenario, such as `second` */
    return { dimension, amount: numberOfLua(first.text) * (DIMENSIONS[dimension]?.units[unit.text] ?? 1), unit: unit.text, form: 'product' };
}

/* All digits, without the errors of floating point. */
const digitsOf = (number) => String(Number(number.toPrecision(15)));

/* The amount in the largest unit that does not make it smaller than 1; in `unit` if that needs more than three digits, and `unit` fewer. */
function writeAmount(dimension, amount, unit = '') {
    const { units, written } = DIMENSIONS[dimension], usual = dimension === 'ratio' ? (amount >= 1e6 || amount === 0 ? '%' : 'ppm') : '';
    const best = usual || written.findLast((name) => units[name] <= Math.abs(amount)) || (amount === 0 && unit) || written[0];
    const text = digitsOf(amount / units[best]), own = units[unit] ? digitsOf(amount / units[unit]) : text;
    const count = (digits) => digits.replace(/\D/g, '').replace(/^0+|0+$/g, '').length;
    return count(text) > 3 && count(own) < count(text) ? own + unit : text + best;
}

/* The text that writes this amount in the form of `quantity`. */
function writeQuantity(quantity, amount) {
    switch (quantity.form) {
    case 'switch': return amount ? 'true' : 'false';
    case 'string': return `"${writeAmount(quantity.dimension, amount, quantity.unit)}"`;
    case 'product': return `${digitsOf(amount / (DIMENSIONS[quantity.dimension]?.units[quantity.unit] ?? 1))} * ${quantity.unit}`;
    default: return String(amount);
    }
}

/* ------------------------------------------------------------------------- values of a slider */

const VALUES_MAX = 25; /* of one slider; each is tried for its strip */
const TEN_STEPS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8];
const RATIOS = [0, 0.1, 0.2, 0.5, 1, 2, 3, 5, 7, 10, 15, 20, 25, 30, 35, 40, 50, 60, 70, 80, 90, 95, 100];

/* Round amounts, VALUES_MAX of them, with `amount` in the middle. */
function logarithmicValues(amount) {
    const step = Math.round(Math.log10(amount) * 10), half = (VALUES_MAX - 1) / 2;
    return Array.from({ length: VALUES_MAX }, (_, i) => {
        const at = step - half + i, decade = Math.floor(at / 10);
        return decade < 0 ? TEN_STEPS[at - 10 * decade] / 10 ** -decade : TEN_STEPS[at - 10 * decade] * 10 ** decade;
    });
}

function countValues(amount, min) {
    const max = Math.max(12, Math.ceil(amount * 1.5));
    if (max - min < VALUES_MAX) {
        return Array.from({ length: max - min + 1 }, (_, i) => min + i);
    }
    return [...new Set(logarithmicValues(amount).map(Math.round))].filter((value) => value >= min);
}

/* Powers of two: sizes of pages and buffers must often be some. */
function sizeValues(amount) {
    const power = Math.round(Math.log2(Math.max(amount, 1)));
    return Array.from({ length: 17 }, (_, i) => 2 ** (power - 8 + i)).filter((value) => value >= 1);
}

/* The amounts that a slider offers for this quantity, in ascending order, its own among them. */
function valuesAround(quantity, { min = 0, max = Infinity } = {}) {
    const { dimension, amount, form } = quantity, sign = amount < 0 ? -1 : 1, size = Math.abs(amount);
    let values;
    if (form === 'switch') {
        return [0, 1];
    } else if (dimension === 'ratio' && size >= 1e6 || dimension === 'ratio' && size === 0) {
        values = RATIOS.map((percent) => percent * 1e7);
    } else if (dimension === 'size') {
        values = sizeValues(size);
    } else if (dimension === '' && form === 'number' && Number.isInteger(amount)) {
        values = countValues(size, Math.max(min, 0));
    } else {
        values = logarithmicValues(size || (['duration', 'rate'].includes(dimension) ? 1e7 : 1));
        if (size === 0 || min === 0) {
            values[0] = 0; /* "no delay" is worth trying, too */
        }
    }
    const step = { duration: 1, ratio: 1, rate: 8 }[dimension]; /* dasim refuses a value between two steps */
    values = values.filter((value) => !step || Number(digitsOf(value)) % step === 0);
    return withOwn(sign < 0 ? values.map((value) => -value) : values.filter((value) => value >= min && value <= max), amount);
}

/* The values with `own` among them: in the place of the nearest one if there are too many. */
function withOwn(values, own) {
    if (!values.includes(own)) {
        const distance = (value) => Math.abs(value - own);
        if (values.length >= VALUES_MAX) {
            values.splice(values.indexOf(values.reduce((best, value) => (distance(value) < distance(best) ? value : best))), 1);
        }
        values.push(own);
    }
    return values.sort((a, b) => a - b);
}
