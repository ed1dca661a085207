/* Counts in the page: "1 record", but "2 records". */
'use strict';

const fs = require('fs');
const path = require('path');

const { open } = require('./browser');
const { work, writePage } = require('./truth');
const { equal } = require('./tap');

const COUNT = /(?<![\w#.,=])(\d[\d,]*) (node|record|message|event|lane|byte)(s?)\b/g;

/* name -> a scenario, and counts that its page must contain. */
const RUNS = {
    record: ['nodes = 1, run = mutex.coordinator {}, duration = "1s"', ['1 node', '1 record', '0 messages', '1 event']],
    message: [`nodes = 2, run = { channel.mailbox {}, channel.pipe {} }, processes = { process(0, function(p)
        local r, w = p:pipe() p:send(1, "a") p:write(w, "b") p:serve() p:read((p:pipe())) end) }`, ['2 nodes', '1 node', '1 message', '1 byte']],
};

/* Runs in the page. It selects the last record and hides node 1, and returns the texts of all tabs and of the stage. */
async function readTexts() {
    const texts = [], context = CanvasRenderingContext2D.prototype, { fillText } = context, { run } = viewer.app;
    context.fillText = function (text, ...rest) {
        texts.push(text);
        fillText.call(this, text, ...rest);
    };
    viewer.view.hidden.add(1);
    viewer.select(run.count - 1, { show: true });
    for (const tab of document.querySelectorAll('[role=tab]')) {
        tab.click();
        await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
        texts.push(document.body.innerText);
    }
    return texts.join('\n');
}

async function countsAgree(browser, name) {
    for (const [key, [scenario, expected]] of Object.entries(RUNS)) {
        const file = path.join(work, `plural-${key}.lua`);
        fs.writeFileSync(file, `return scenario { ${scenario} }`);
        const page = await open(browser, writePage(file, path.join(work, `plural-${key}.html`)));
        const counts = [...(await page.evaluate(`(${readTexts})()`)).matchAll(COUNT)];
        equal(counts.filter(([, number, , s]) => (number === '1') === (s === 's')).map(([text]) => text), [],
            `${name}, one ${key}: only 1 has the singular`);
        equal(expected.filter((text) => !counts.some(([found]) => found === text)), [], `${name}, one ${key}: the counts are there`);
        await page.close();
    }
}

module.exports = { countsAgree };
